// Filters the index, and steps through a counterexample. Without this script, the pages show all rows and all steps.
"use strict";

/** @type {(selector: string) => HTMLElement[]} */
const all = (selector) => Array.from(document.querySelectorAll(selector));

/** @param {HTMLFormElement} form */
function filterIndex(form) {
  const { search, ...choices } = Object.fromEntries(new FormData(form));
  const words = String(search).toLowerCase().split(/\s+/);
  const rows = all("tbody tr");
  for (const row of rows) {
    const text = `${row.dataset.words} ${row.textContent}`.toLowerCase();
    const chosen = Object.entries(choices).every(
      ([key, value]) => !value || row.dataset[key]?.split(" ").includes(String(value)),
    );
    row.hidden = !chosen || !words.every((word) => text.includes(word));
  }
  for (const group of all(".group")) group.hidden = !group.querySelector("tbody tr:not([hidden])");
  all("#count")[0].textContent = `${rows.filter((row) => !row.hidden).length} of ${rows.length}`;
}

/** @param {HTMLElement[]} sections The initial state, then one section per step. */
function enableSteps(sections) {
  const last = sections.length - 1;
  const current = () => Math.min(Number(/^#step-(\d+)$/.exec(location.hash)?.[1] ?? last), last);
  const show = () => {
    sections.forEach((section, step) => (section.hidden = step !== current()));
    all("nav a").forEach((link, step) => link.setAttribute("aria-current", String(step === current())));
    all("#sequence .step").forEach((band, index) => band.classList.toggle("current", index + 1 === current()));
  };
  /** @type {(step: number) => void} */
  const go = (step) => location.replace(`#step-${Math.max(0, Math.min(step, last))}`);

  addEventListener("hashchange", show);
  addEventListener("keydown", (event) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (event.key === "ArrowLeft") go(current() - 1);
    if (event.key === "ArrowRight") go(current() + 1);
  });
  all("#sequence .step").forEach((band, index) => band.addEventListener("click", () => go(index + 1)));
  show();
}

const filters = document.forms.namedItem("filters");
if (filters) {
  filters.addEventListener("input", () => filterIndex(filters));
  filters.addEventListener("submit", (event) => event.preventDefault());
  // After "Back", the browser restores the form's values before this event.
  addEventListener("pageshow", () => filterIndex(filters));
} else {
  enableSteps(all(".frame"));
}
