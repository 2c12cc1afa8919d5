// Keeps a served page true to its address. It says when the server has stopped or serves another question. In Stateright's
// explorer, it also checks the address's path, and shows the search.
"use strict";

const { tag = "", start = "", page = "" } = document.currentScript?.dataset ?? {};
/** @type {any} The globals of Stateright's script, if this is its page. */
const stateright = globalThis;
const [IDLE_MS, SEARCHING_MS] = [2000, 500];

/** A message for the user, with the links that lead back. */
class Problem extends Error {
  /**
   * @param {string} message
   * @param {Record<string, string>} links The targets by their texts. An empty one reloads the page.
   * @param {"stopped" | "changed" | "address"} kind
   */
  constructor(message, links, kind) {
    super(message);
    this.links = links;
    this.kind = kind;
  }
}

const banner = Object.assign(document.createElement("div"), { id: "notice", role: "alert", hidden: true });
banner.style.cssText = "position: sticky; top: 0; z-index: 9; padding: 8px 12px; background: #ffe9a8; color: #1c2430; font: 15px/1.5 system-ui, sans-serif; overflow-wrap: anywhere";
document.body.prepend(banner);
/** @type {Problem | undefined} */
let notified;

/** @param {Problem} [problem] */
function notify(problem) {
  if (problem?.message === notified?.message) return;
  notified = problem;
  banner.hidden = !problem;
  banner.replaceChildren(problem?.message ?? "");
  for (const [textContent, href] of Object.entries(problem?.links ?? {})) {
    const link = Object.assign(document.createElement("a"), { textContent, href: href || location.href });
    link.style.cssText = "color: #17407d; text-decoration: underline; margin-right: 1em";
    if (!href) {
      link.onclick = (event) => {
        event.preventDefault();
        location.reload();
      };
    }
    banner.append(" ", link);
  }
}

/**
 * Like `fetch`, but the response is for this page's question. Every failure is a `Problem`.
 * @param {string} url
 * @param {string} method
 */
async function request(url, method = "GET") {
  const response = await fetch(url, { method, headers: { "If-Match": tag } }).catch(() => {
    throw new Problem("The server has stopped. Start `explore` again on the same port, and this page continues.", {}, "stopped");
  });
  if (response.status === 412) {
    const links = { "Open the current question": "/", "Load this address again": "", "All counterexamples": "/index.html" };
    // The command still prints the steps that the tab had.
    const command = stateright.app?.selectedStep().path ? ` To print its steps: ${document.getElementById("command")?.textContent}` : "";
    throw new Problem(`The server was restarted with another question or another build, so this tab is out of date.${command}`, links, "changed");
  }
  if (!response.ok) throw new Problem(await response.text(), { "All counterexamples": "/index.html" }, "address");
  return response;
}

/**
 * Repeats a check while the tab is visible.
 * @param {() => Promise<unknown>} check
 * @param {() => number} pause In milliseconds.
 * @returns A function that checks at once.
 */
function watch(check, pause) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const again = async () => {
    if (!document.hidden) await check();
    clearTimeout(timer);
    timer = setTimeout(again, pause());
  };
  document.addEventListener("visibilitychange", again);
  timer = setTimeout(again, pause());
  return again;
}

/** Returns the last step of the address's path and the selected step, after loading what follows them. */
async function stepsOfAddress() {
  const opened = { "Open the start": `#/steps/${start}` };
  const [, path, offset = "0"] = /^#\/steps\/?([^?]*?)\/?(?:\?(?:offset=(\d+))?)?$/.exec(location.hash) ?? [];
  if (path === undefined) throw new Problem(`The address ends with ${location.hash}, but a path looks like #/steps/0/1/2?offset=1.`, opened, "address");
  let last = stateright.Step.PRE_INIT;
  let next = await last.fetchNextSteps();
  const indices = path ? path.split("/") : [];
  for (const index of indices) {
    if (!/^\d+$/.test(index) || !next?.[Number(index)]) break;
    last = next[Number(index)];
    next = await last.fetchNextSteps();
  }
  const steps = last.pathSteps();
  if (!next || steps.length <= indices.length) {
    // Stateright's script drops the reason.
    const why = await request(`.states/${next ? indices.map(encodeURIComponent).join("/") : last.path.slice(1)}`).catch((problem) => problem);
    if (why instanceof Problem && why.kind !== "address") throw why;
    const links = last.path ? { [`Go to step ${steps.length - 2}, the last valid one`]: `#/steps${last.path}`, ...opened } : opened;
    throw new Problem(`This path cannot be shown: ${why.message ?? `${path} is not a list of indices`}.`, links, "address");
  }
  if (Number(offset) >= steps.length) {
    const message = `The address goes back ${offset} steps, but its path has only ${Math.max(0, steps.length - 2)}.`;
    throw new Problem(message, { "Go to the end of the path": `#/steps${last.path}`, ...opened }, "address");
  }
  return [last, steps[steps.length - 1 - Number(offset)]];
}

/**
 * Adds what the server says about the path.
 * @param {any[]} steps The last step and the selected one.
 */
async function withVerdict([last, selected]) {
  const step = Math.max(0, selected.pathSteps().length - 2);
  return [last, selected, last.path ? await (await request(`.verdict/${step}${last.path}`)).json() : {}];
}

/**
 * @param {Record<string, string | null>} texts By the ids of their elements.
 * @param {string} path
 */
function showVerdict(texts, path) {
  for (const [id, text] of Object.entries(texts)) document.getElementById(id)?.replaceChildren(text ?? "");
  document.getElementById("blame")?.toggleAttribute("hidden", !texts.faulty_step);
  document.getElementById("own-page")?.setAttribute("href", `.page${path}`);
}

/** @param {any} app Stateright's view model. */
function enableExplorer(app) {
  const main = /** @type {HTMLElement} */ (document.querySelector("main"));
  stateright.request = request;
  // Only a page of this server can be the way back.
  const back = /^\w[\w.-]*\.html(#step-\d+(-fixed)?)?$/.exec(new URLSearchParams(location.search).get("page") ?? page);
  if (back) {
    const link = Object.assign(document.createElement("a"), { id: "page", href: `/${back[0]}`, textContent: "Back to the page" });
    document.querySelector(".header-links-container")?.prepend(link, " ");
  }
  for (const name of ["getProperty", "getPropertyForState"]) {
    const original = stateright[name];
    stateright[name] = (/** @type {string[]} */ [, title, path, words], /** @type {unknown} */ rest) => ({
      ...original(["Always", title, path], rest),
      ...(words && { icon: "➖", summary: `${words}: ` }),
    });
  }

  let latest = 0;
  const open = async () => {
    if (!location.hash) history.replaceState(null, "", `#/steps/${start}`);
    const own = ++latest;
    main.ariaBusy = "true";
    const found = await stepsOfAddress().then(withVerdict).catch((problem) => problem);
    if (own !== latest) return;
    main.ariaBusy = "false";
    if (notified?.kind === "changed") return;
    main.hidden = found instanceof Error;
    if (found instanceof Error) return notify(/** @type {Problem} */ (found));
    if (notified?.kind === "address") notify();
    app.farthestStep(found[0]);
    app.selectedStep(found[1]);
    showVerdict(found[2], found[0].path);
    // The first view shows the button and the status, unless the list of steps is all that fits.
    const [list, selected] = [".path-list", ".is-selected-state"].map((part) => /** @type {HTMLElement} */ (document.querySelector(part)));
    list.scrollTop = selected.offsetTop - list.clientHeight / 2;
    if (own > 1 || innerWidth < 1000) selected.scrollIntoView({ block: "nearest" });
  };

  let shown = "";
  /** @type {(route: string, method?: string) => Promise<void>} */
  const showStatus = async (route, method) => {
    try {
      const text = await (await request(route, method)).text();
      if (notified && notified.kind !== "address") {
        notify();
        open();
      }
      if (text === shown) return;
      shown = text;
      const json = JSON.parse(text);
      const status = { ...new stateright.Status({ ...json, state_count: json.state_count ?? "not counted" }), model: json.model, progress: json.progress_html, isRunning: json.running };
      if (json.unique_state_count === 0) status.stateCount = status.uniqueStateCount = status.maxDepth = "not counted yet";
      app.status(status);
      document.title = json.model;
    } catch (error) {
      const problem = error instanceof Problem ? error : new Problem(String(error), {}, "stopped");
      shown = "";
      app.status({ ...app.status(), progress: "unknown", isRunning: false });
      main.hidden ||= problem.kind === "changed";
      notify(problem);
    }
  };
  const refresh = watch(() => showStatus(".status"), () => (app.status().isRunning ? SEARCHING_MS : IDLE_MS));
  for (const [id, route] of [["run", ".runtocompletion"], ["stop", ".stop"]]) {
    document.getElementById(id)?.addEventListener("click", () => showStatus(route, "POST").then(() => (notified ? undefined : refresh())));
  }
  window.onhashchange = open;
  refresh().then(open);
}

if (stateright.app) enableExplorer(stateright.app);
else watch(() => request(location.pathname, "HEAD").then(() => notify(), notify), () => IDLE_MS);
