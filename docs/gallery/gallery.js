// Filters the index, and steps through a counterexample. Without this script, the pages show all rows and all states.
"use strict";

/** @type {(selector: string, root?: ParentNode) => HTMLElement[]} */
const all = (selector, root = document) => Array.from(root.querySelectorAll(selector));

/**
 * True if a word is a release that the row has. A patch release that the filter lacks stands for its minor version.
 * @param {string} word
 * @param {HTMLElement} row
 * @param {string[]} known The filter's releases.
 */
function hasRelease(word, row, known) {
  const minor = /^(\d+\.\d+)(\.\d+)?$/.exec(word)?.[1];
  const own = row.dataset.release?.split(" ") ?? [];
  return known.includes(word) ? own.includes(word) : own.some((release) => release.startsWith(`${minor}.`));
}

/** @param {HTMLFormElement} form */
function filterIndex(form) {
  const { search, ...choices } = Object.fromEntries(new FormData(form));
  const words = String(search).toLowerCase().split(/\s+/).filter(Boolean);
  const releases = all("[name=release] option").map((option) => option.textContent ?? "");
  const rows = all("tbody tr");
  for (const row of rows) {
    const text = `${row.dataset.words} ${row.textContent}`.toLowerCase();
    const chosen = Object.entries(choices).every(
      ([key, value]) => !value || row.dataset[key]?.split(" ").includes(String(value)),
    );
    row.hidden = !chosen || !words.every((word) => text.includes(word) || hasRelease(word, row, releases));
  }
  const shown = rows.filter((row) => !row.hidden);
  const isSearch = words.length > 0 || shown.every((row) => row.closest("[data-folded]"));
  for (const group of all(".group")) {
    const count = all("tbody tr:not([hidden])", group).length;
    group.hidden = count === 0;
    all(".count", group)[0].textContent = String(count);
    if ("folded" in group.dataset) group.toggleAttribute("open", isSearch);
  }
  all("#count")[0].textContent = `${shown.length} of ${rows.length}`;
}

/**
 * Draws a run's messages. One that takes several steps slants from its sender's step to its receiver's.
 * @param {HTMLElement} list
 */
function drawArrows(list) {
  const items = all("li", list);
  const origin = list.getBoundingClientRect();
  const lanes = all(".lanes i", items[0]).map((lane) => lane.getBoundingClientRect());
  const xs = lanes.map((lane) => lane.left + lane.width / 2 - origin.left);
  /** @type {(line: HTMLElement) => number} */
  const level = (line) => line.getBoundingClientRect().top - origin.top + 9;
  const ys = items.map((item) => level(all(".action", item)[0]));
  /** @type {(text: string | undefined) => string[][]} */
  const tuples = (text) => (text ?? "").split(" ").filter(Boolean).map((tuple) => tuple.split(","));
  /** @type {(kind: string, x1: number, y1: number, x2: number, y2: number) => string} */
  const arrow = (kind, x1, y1, x2, y2) => {
    const back = x1 < x2 ? -1 : 1;
    const head = `M${x2 + 3 * back} ${y2}l${5 * back} -3.5v7z`;
    return `<g class="${kind}"><path d="M${x1} ${y1}L${x2 + 11 * back} ${y2}h${-4 * back}"/><path class="head" d="${head}"/></g>`;
  };
  const harmful = items.map((item) => item.dataset.harmful).find(Boolean);
  const shapes = tuples(list.dataset.messages).map(([from, to, sent, ended, lost], index) => {
    const [x1, x2] = [xs[Number(from)], xs[Number(to)]];
    const kind = String(index) === harmful ? "harmful" : lost || (ended ? "message" : "flying");
    const end = ended ? ys[Number(ended)] : origin.height - 5;
    return arrow(kind, x1, ys[Number(sent)], ended && !lost ? x2 : x2 + (x1 < x2 ? -8 : 8), end);
  });
  items.forEach((item, step) => {
    const x = xs[Number(item.dataset.lane)];
    if (x === undefined) return;
    for (const [from, to] of tuples(item.dataset.arrows)) shapes.push(arrow("message", xs[Number(from)], ys[step], xs[Number(to)], ys[step]));
    for (const note of all("[data-output]", item)) {
      const [from, to] = tuples(note.dataset.output)[0].map((lane) => xs[Number(lane)]);
      shapes.push(arrow("output", from, level(note), to, level(note)));
    }
    shapes.push(`<circle cx="${x}" cy="${ys[step]}" r="3.5"/>`);
  });
  list.querySelector("svg")?.remove();
  list.insertAdjacentHTML("beforeend", `<svg aria-hidden="true">${shapes.join("")}</svg>`);
}

/**
 * Scrolls a pane, but not the page, just far enough to show an element below the pane's heading.
 * @param {HTMLElement} pane
 * @param {HTMLElement} element
 * @param {number} heading Its height in pixels.
 */
function reveal(pane, element, heading) {
  const [outer, inner] = [pane.getBoundingClientRect(), element.getBoundingClientRect()];
  if (inner.bottom > outer.bottom) pane.scrollTop += inner.bottom - outer.bottom + 24;
  else if (inner.top < outer.top + heading) pane.scrollTop -= outer.top + heading - inner.top + 24;
}

/** @param {HTMLElement} screen */
function enableSteps(screen) {
  const runs = all(".run");
  const last = all("li", runs[0]).length - 1;
  let [step, isFixed] = [Number(screen.dataset.opening), false];
  /** @type {(step: number, isFixed: boolean) => string} */
  const hash = (to, withFix) => `#step-${Math.max(0, Math.min(to, last))}${withFix && runs.length > 1 ? "-fixed" : ""}`;

  const show = () => {
    const match = /^#step-(\d+)(-fixed)?$/.exec(location.hash);
    if (match) [step, isFixed] = [Math.min(Number(match[1]), last), Boolean(match[2]) && runs.length > 1];
    else if (!location.hash) [step, isFixed] = [Number(screen.dataset.opening), false];
    const [run, here] = [runs[Number(isFixed)], hash(step, isFixed)];
    const scrolled = all(".run.current .steps")[0]?.scrollTop ?? 0;
    for (const one of runs) one.classList.toggle("current", one === run);
    for (const part of all("[data-at]")) part.classList.toggle("current", `#${part.dataset.at}` === here);
    const links = { back: hash(step - 1, isFixed), next: hash(step + 1, isFixed), "as-is": hash(step, false), "with-fix": hash(step, true) };
    for (const [id, target] of Object.entries(links)) document.getElementById(id)?.setAttribute("href", target);
    for (const link of all(".steps a, #as-is, #with-fix")) link.setAttribute("aria-current", String(link.getAttribute("href") === here));
    const [steps, states] = [all(".steps", run)[0], all(".states", run)[0]];
    steps.scrollTop = scrolled;
    reveal(steps, all("li", run)[step], all(".lane-names", run)[0].offsetHeight);
    for (const culprit of all(".frame.current .culprit", run).slice(0, 1)) reveal(states, culprit, 0);
    if (match && screen.getBoundingClientRect().bottom < innerHeight / 2) screen.scrollIntoView();
  };

  addEventListener("hashchange", show);
  addEventListener("keydown", (event) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    /** @type {Record<string, string>} */
    const targets = { ArrowLeft: hash(step - 1, isFixed), ArrowRight: hash(step + 1, isFixed), Home: hash(0, isFixed), End: hash(last, isFixed), f: hash(step, !isFixed) };
    if (!(event.key in targets)) return;
    event.preventDefault();
    location.replace(targets[event.key]);
    // A key that is held down must not wait for `hashchange`.
    show();
  });
  document.body.classList.add("stepping");
  const redraw = new ResizeObserver((entries) => entries.forEach((entry) => drawArrows(/** @type {HTMLElement} */ (entry.target))));
  for (const list of all(".steps ol")) redraw.observe(list);
  show();
}

const filters = document.forms.namedItem("filters");
if (filters) {
  filters.addEventListener("input", () => filterIndex(filters));
  filters.addEventListener("submit", (event) => event.preventDefault());
  // After "Back", the browser restores the form's values before this event.
  addEventListener("pageshow", () => filterIndex(filters));
}
all("#screen").forEach(enableSteps);
