// Steps through a counterexample. Without this script, a page shows all states.
"use strict";

/** @type {(selector: string, root?: ParentNode) => HTMLElement[]} */
const all = (selector, root = document) => Array.from(root.querySelectorAll(selector));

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
 * How far to scroll so that a view shows some elements. If they do not fit, it starts with the first one.
 * @param {{ top: number, bottom: number }} view
 * @param {HTMLElement[]} elements
 */
function distance(view, elements) {
  const boxes = elements.map((element) => element.getBoundingClientRect());
  const [top, bottom] = [Math.min(...boxes.map((box) => box.top)), Math.max(...boxes.map((box) => box.bottom))];
  const start = bottom - top <= view.bottom - view.top ? top : boxes[0].top;
  return Math.min(Math.max(0, bottom - view.bottom), start - view.top);
}

/** @type {(heading: HTMLElement) => number} The height that a heading covers while the rest scrolls. */
const covered = (heading) => (getComputedStyle(heading).position === "sticky" ? heading.offsetHeight : 0);

/**
 * Scrolls the panes to a step and its verdict. The page follows if the step would be hidden, or if a link led here.
 * @param {HTMLElement} run
 * @param {number} step
 * @param {"never" | "for the step" | "for both"} scrollsPage
 */
function reveal(run, step, scrollsPage) {
  const [steps, states, verdict] = [".steps", ".states", ".frame.current .verdict"].map((part) => all(part, run)[0]);
  const [item, heading] = [all("li", run)[step], covered(all(".lane-names", run)[0])];
  steps.style.setProperty("--step-height", `${item.offsetHeight + heading + 4}px`);
  const pane = steps.getBoundingClientRect();
  // The neighbouring steps stay in sight if there is room.
  const margin = Math.max(1, Math.min(24, (pane.height - heading - item.offsetHeight) / 2));
  steps.scrollTop += distance({ top: pane.top + heading + margin, bottom: pane.bottom - margin }, [item]);
  if (verdict.matches(".broken")) {
    states.scrollTop += distance(states.getBoundingClientRect(), all(".frame.current :is(h2, .verdict, .culprit)", run).slice(0, 3));
    // A long log scrolls sideways.
    const culprit = all(".frame.current .cell.offending", run)[0]?.getBoundingClientRect();
    if (culprit) states.scrollLeft += Math.max(0, culprit.right + 16 - states.getBoundingClientRect().right);
  }
  const view = { top: covered(all("#controls")[0]), bottom: innerHeight };
  if (scrollsPage !== "never") scrollBy(0, distance(view, scrollsPage === "for both" ? [item, verdict] : [item]));
}

/** @param {HTMLElement} screen */
function enableSteps(screen) {
  const [runs, problem] = [all(".run"), all("#problem")[0]];
  const opening = Number(screen.dataset.opening);
  /** @type {(withFix: boolean) => number} The two designs of a review can take different numbers of steps. */
  const lastOf = (withFix) => all("li", runs[Number(withFix)] ?? runs[0]).length - 1;
  let [step, isFixed] = [opening, false];
  /** @type {(step: number, isFixed: boolean) => string} */
  const hash = (to, withFix) => `#step-${Math.max(0, Math.min(to, lastOf(withFix)))}${withFix && runs.length > 1 ? "-fixed" : ""}`;
  const isReadingDetails = () => all("#details")[0].getBoundingClientRect().top < innerHeight / 2;

  /** Takes the step from the address. Returns why this page does not have it. */
  const readAddress = () => {
    const match = /^#step-(\d+)(-fixed)?$/.exec(location.hash || hash(opening, false));
    if (!match) return `The address ends with ${location.hash}, which names no step.`;
    const last = lastOf(Boolean(match[2]));
    [step, isFixed] = [Math.min(Number(match[1]), last), Boolean(match[2]) && runs.length > 1];
    if (Number(match[1]) > last) return `There is no step ${match[1]}, because this run ends with step ${last}.`;
    return match[2] && !isFixed ? "The address names the run with the fix, but this page has none." : "";
  };

  /** @param {boolean} isLink */
  const show = (isLink) => {
    // The browser has scrolled to a part of the page, such as the details. The address keeps the step.
    const anchor = document.getElementById(location.hash.slice(1) || " ");
    // A page that is still loading has not scrolled yet.
    anchor?.scrollIntoView();
    if (anchor) history.replaceState(null, "", hash(step, isFixed));
    const mistake = readAddress();
    const [run, here] = [runs[Number(isFixed)], hash(step, isFixed)];
    const hasFocus = Boolean(document.activeElement?.closest(".steps"));
    const scrolled = all(".run.current .steps")[0]?.scrollTop ?? 0;
    for (const one of runs) one.classList.toggle("current", one === run && !mistake);
    for (const part of all("[data-at]")) part.classList.toggle("current", `#${part.dataset.at}` === here && !mistake);
    const links = { back: hash(step - 1, isFixed), next: hash(step + 1, isFixed), "as-is": hash(step, false), "with-fix": hash(step, true) };
    for (const link of all("#explorer")) {
      const { explorer = "" } = run.dataset;
      // The other design's path ends before the first step that cannot happen in it.
      const later = explorer.slice(explorer.indexOf("#")).split("/").length - 3 - step;
      link.hidden = !explorer;
      const back = new URLSearchParams({ page: location.pathname.slice(1) + here });
      link.setAttribute("href", explorer.replace("#", `?${back}#`) + (later > 0 ? `?offset=${later}` : ""));
    }
    for (const [id, target] of Object.entries(links)) document.getElementById(id)?.setAttribute("href", target);
    for (const link of all(".steps a, #as-is, #with-fix")) link.setAttribute("aria-current", String(link.getAttribute("href") === here));
    [problem.hidden, all("#controls")[0].hidden] = [!mistake, Boolean(mistake)];
    if (mistake) {
      problem.replaceChildren(`${mistake} `, Object.assign(document.createElement("a"), { href: here, textContent: `Go to step ${step}.` }));
      return problem.scrollIntoView({ block: "nearest" });
    }
    all(".steps", run)[0].scrollTop = scrolled;
    if (hasFocus) all(".steps a", run)[step].focus({ preventScroll: true });
    reveal(run, step, anchor || !location.hash ? "never" : isLink ? "for both" : "for the step");
  };

  addEventListener("hashchange", () => show(true));
  addEventListener("click", (event) => {
    const link = /** @type {Element} */ (event.target).closest("a");
    if (!link?.getAttribute("href")?.startsWith("#step-") || event.ctrlKey || event.metaKey || event.shiftKey) return;
    // The buttons stay under the finger, and a link to the current step still leads there.
    event.preventDefault();
    if (link.hash !== location.hash) history.pushState(null, "", link.hash);
    show(!link.closest("#controls, .steps"));
  });
  addEventListener("keydown", (event) => {
    const key = event.key.toLowerCase();
    if (event.altKey || event.ctrlKey || event.metaKey || (event.shiftKey && key !== "f") || isReadingDetails()) return;
    /** @type {Record<string, string>} */
    const targets = { arrowleft: hash(step - 1, isFixed), arrowright: hash(step + 1, isFixed), home: hash(0, isFixed), end: hash(Infinity, isFixed), f: hash(step, !isFixed) };
    if (!(key in targets) || !problem.hidden) return;
    event.preventDefault();
    // Browsers limit these calls, and a key can be held down at the last step.
    if (targets[key] !== location.hash) history.replaceState(null, "", targets[key]);
    show(false);
  });
  let width = innerWidth;
  addEventListener("resize", () => {
    // A zoom changes the width. On a phone, scrolling changes the height.
    if (width !== innerWidth && !isReadingDetails()) show(true);
    width = innerWidth;
  });
  document.body.classList.add("stepping");
  const redraw = new ResizeObserver((entries) => entries.forEach((entry) => drawArrows(/** @type {HTMLElement} */ (entry.target))));
  for (const list of all(".steps ol")) redraw.observe(list);
  show(true);
}

all("#screen").forEach(enableSteps);
