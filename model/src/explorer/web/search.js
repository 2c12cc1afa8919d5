// Ranks the documents of an index that `text_search/index.rs` has built. It follows that file and `terms.rs`, which have the reasons.
"use strict";

/**
 * @typedef {object} SearchIndex
 * @property {number} size
 * @property {Record<string, number[]>} postings
 * @property {{ document: number, terms: string[] }[]} symptoms
 * @property {string[]} common
 * @property {string[]} suffixes
 * @property {number[]} limits
 */

/** @type {(text: string) => string[]} */
const tokensOf = (text) => text.split(/[^\p{Alphabetic}\p{N}._-]+/u).map((run) => run.replace(/^[._-]+|[._-]+$/g, "")).filter(Boolean);

/**
 * @param {string} query
 * @param {string[]} releases In ascending order.
 */
function releaseIn(query, releases) {
  const versions = tokensOf(query.toLowerCase()).map((token) => token.replace(/^(kafka-)?v?|\.x$/g, "")).filter((token) => token.includes("."));
  return versions.map((version) => releases.find((release) => `${release}.`.startsWith(`${version}.`))).find(Boolean);
}

/**
 * Returns the numbers of the matching documents, the best first, or `undefined` if the query is blank.
 * @param {SearchIndex} index
 * @param {string} query
 */
function find(index, query) {
  const [shortestStem, fewestPairs, similar, enoughPairs, nearTheBest] = index.limits;
  /** @type {(term: string) => number[]} */
  const documents = (term) => (Object.hasOwn(index.postings, term) ? index.postings[term] : []);
  /** @type {(word: string) => string} */
  const stem = (word) => index.suffixes.filter((suffix) => word.endsWith(suffix)).map((suffix) => word.slice(0, -suffix.length)).find((rest) => [...rest].length >= shortestStem) ?? word;

  const spaced = query.split(/\s+/).filter((chunk) => !chunk.includes("://")).join(" ").replace(/(\p{Lowercase})(?=\p{Uppercase})/gu, "$1 ");
  const sequence = spaced.split(/[^\p{Alphabetic}\p{N}]+/u).filter((run) => run && !/\p{N}/u.test(run)).map((run) => stem(run.toLowerCase()));
  const pairs = new Set(sequence.slice(1).map((word, at) => `${sequence[at]} ${word}`));
  const telling = sequence.filter((word) => !index.common.includes(word));
  const last = telling.at(-1);
  if (last && documents(last).length === 0) {
    const completions = Object.keys(index.postings).filter((term) => term.startsWith(last) && !term.includes(" "));
    telling[telling.length - 1] = completions.sort((a, b) => documents(b).length - documents(a).length)[0] ?? last;
  }
  const words = [...new Set(telling)];

  /** @type {string[][]} */
  const tokens = [];
  for (const token of tokensOf(query.toLowerCase())) {
    if (tokens.length > 0 && /^\d+$/.test(token)) tokens[tokens.length - 1].push(token);
    else tokens.push(token.split(/[._-]/));
  }
  const [ids, identifiers] = ["#", "@"].map((mark) => tokens.flatMap((parts) => {
    const found = [];
    for (let start = 0; start < parts.length; start++) {
      const runs = parts.slice(start, start + 12).map((_, more) => mark + parts.slice(start, start + more + 1).join(""));
      const more = runs.findLastIndex((run) => documents(run).length > 0);
      if (more >= 0) found.push(runs[more]);
      start += Math.max(0, more);
    }
    return found;
  }));
  if (words.length + ids.length + identifiers.length === 0) return undefined;

  const terms = new Set([...pairs, ...words, ...ids, ...identifiers]);
  const [scores, counts] = [Array(index.size).fill(0), Array(index.size).fill(0)];
  for (const having of [...terms].flatMap((term) => [documents(term), documents(`^${term}`)])) {
    for (const one of having) scores[one] += 32 - Math.clz32(index.size / having.length);
  }
  for (const one of words.flatMap(documents)) counts[one] += 1;
  const candidates = [...counts.keys()].filter((one) => 2 * counts[one] > words.length);
  const best = Math.max(...candidates.map((one) => scores[one]));
  /** @type {(fits: (shared: number, all: number) => boolean) => number[]} */
  const withSymptom = (fits) => index.symptoms.filter((one) => fits(one.terms.filter((term) => terms.has(term)).length, one.terms.length)).map((one) => one.document);
  const kinds = [
    ids.flatMap(documents),
    withSymptom((shared, all) => shared === Math.max(1, all)),
    withSymptom((shared, all) => shared >= enoughPairs || (shared >= fewestPairs && 100 * shared >= similar * Math.min(all, pairs.size))),
    identifiers.flatMap(documents),
    candidates.filter((one) => counts[one] === words.length || 100 * scores[one] >= nearTheBest * best),
  ];
  return [...new Set(kinds.find((hits) => hits.length > 0))].sort((a, b) => scores[b] - scores[a] || a - b);
}

/** @param {HTMLFormElement} form */
function enableFilters(form) {
  /** @type {<T extends Element = HTMLElement>(selector: string, root?: ParentNode) => T[]} */
  const select = (selector, root = document) => Array.from(root.querySelectorAll(selector));
  /** @type {{ releases: string[], indexes: [SearchIndex, string[]][] }} Each index has the `data-found-as` of its documents. */
  const { releases, indexes } = JSON.parse(select("#search-data")[0].textContent ?? "");
  const rows = select(".bugs tbody tr").map((row) => ({
    row,
    home: /** @type {HTMLElement} */ (row.parentElement),
    ranks: new Map(row.dataset.names?.split(" ").filter(Boolean).map((name) => [name.split(":")[0], Number(name.split(":")[1])])),
  }));
  const runs = select("#plain p, .subject");
  const filter = () => {
    const { search, ...choices } = Object.fromEntries(new FormData(form));
    const query = String(search).trim();
    const key = query.toLowerCase().replace(/[^\p{Alphabetic}\p{N}]/gu, "");
    const wanted = Object.entries(choices).concat([["release", releaseIn(query, releases) ?? ""]]).filter(([, value]) => value);
    const hits = indexes.map(([index, names]) => find(index, query)?.map((number) => names[number]));
    const isRanked = hits.some(Boolean) || (query !== "" && !releaseIn(query, releases));
    const places = new Map(hits.flatMap((names) => names ?? []).map((name, place) => [name, place]));
    /** @type {(one: typeof rows[0]) => number} A row with the typed name comes before all others. */
    const place = ({ row, ranks }) => (ranks.has(key) ? Number(ranks.get(key)) - 1e6 : (places.get(row.dataset.foundAs ?? "") ?? Infinity));
    for (const one of rows) {
      const isChosen = wanted.every(([name, value]) => one.row.dataset[name]?.split(" ").includes(String(value)));
      one.row.hidden = !isChosen || (isRanked && place(one) === Infinity);
      one.home.append(one.row);
    }
    const shown = rows.filter(({ row }) => !row.hidden);
    const ranked = isRanked ? shown.toSorted((a, b) => place(a) - place(b)) : [];
    select("#ranked tbody")[0].append(...ranked.map(({ row }) => row));
    select("#ranked")[0].hidden = ranked.length === 0;
    for (const overview of select(".overview")) overview.hidden = shown.length < rows.length;
    for (const run of runs) run.hidden = wanted.length > 0 || (isRanked && !places.has(run.dataset.foundAs ?? ""));
    for (const section of select("#plain")) section.hidden = select("p", section).every((run) => run.hidden);
    for (const group of select(".group")) {
      const count = select("tbody tr:not([hidden])", group).length;
      group.hidden = count === 0;
      select(".count", group)[0].textContent = String(count);
      if ("folded" in group.dataset) group.toggleAttribute("open", shown.every(({ row }) => row.closest("[data-folded]")));
    }
    const count = shown.length + runs.filter((run) => !run.hidden).length;
    select("#count")[0].textContent = `${count} of ${rows.length + runs.length}`;
    select("#no-match")[0].hidden = count > 0;
  };
  /** @type {HTMLInputElement[]} */
  const fields = select("[name]", form);
  const readAddress = () => {
    for (const field of fields) {
      const typed = new URLSearchParams(location.hash.slice(1)).get(field.name) ?? "";
      const value = field.name === "release" ? (releaseIn(typed, releases) ?? typed) : typed;
      field.value = value;
      // The list has only some releases. A value that no row has must select nothing, and not everything.
      if (field.value !== value && field.tagName === "SELECT") field.append(new Option(value, value, true, true));
    }
    filter();
  };
  form.addEventListener("input", () => {
    history.replaceState(null, "", `#${new URLSearchParams(fields.filter(({ value }) => value).map(({ name, value }) => [name, value]))}`);
    filter();
    scrollTo(0, 0);
  });
  form.addEventListener("submit", (event) => event.preventDefault());
  // After "Back", the browser restores the form's values before this event.
  addEventListener("pageshow", readAddress);
  addEventListener("hashchange", readAddress);
}

const filters = document.forms.namedItem("filters");
if (filters) enableFilters(filters);
