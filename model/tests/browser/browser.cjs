// Starts Chromium, or Firefox if FIREFOX names it, and `explore` for the browser tests.
"use strict";

const assert = require("node:assert/strict");
const { spawn } = require("node:child_process");
const fs = require("node:fs");
const os = require("node:os");
const { createInterface } = require("node:readline");
const { after, before } = require("node:test");
const { chromium } = require("playwright-core");
// Later releases send a command for the colour scheme that Firefox 157 does not know yet.
const { firefox } = require("playwright-for-firefox");

let browser;
const others = [];

const { CHROMIUM, FIREFOX } = process.env;
// This channel drives an unmodified Firefox, through WebDriver BiDi.
const launch = (firefoxUserPrefs) => (FIREFOX ? firefox.launch({ channel: "moz-firefox", executablePath: FIREFOX, firefoxUserPrefs }) : chromium.launch({ executablePath: CHROMIUM }));

before(async () => (browser = await launch()));
after(() => Promise.all([browser, ...others].map((one) => one.close())));

/** Starts `explore` in a directory whose `ui` folder would break the page if it were served. */
async function explore(t, ...args) {
  const cwd = fs.mkdtempSync(`${os.tmpdir()}/fencepost-`);
  fs.mkdirSync(`${cwd}/ui`);
  fs.writeFileSync(`${cwd}/ui/app.js`, "throw new Error('served from the working directory')");
  const env = { ...process.env, BROWSER: "echo" };
  const server = spawn(process.env.FENCEPOST_MODEL, ["explore", ...args, ...(args.includes("--address") ? [] : ["--address", "127.0.0.1:0"])], { cwd, env });
  server.stderr.pipe(process.stderr);
  t.after(() => {
    server.kill();
    fs.rmSync(cwd, { recursive: true });
  });
  const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
  const nextUrl = async () => {
    const { value, done } = await lines.next();
    assert(!done, "explore ended without a URL");
    return value.startsWith("http://") ? value : nextUrl();
  };
  return { server, nextUrl, url: await nextUrl() };
}

/**
 * Runs `use` on a page. Fails on a console error, or on a request outside the directory of `url`. With `failedRequests`,
 * only a script's error counts. The other options are those of Playwright's page.
 */
async function withPage(url, use, { failedRequests = false, ...options } = {}) {
  // Firefox takes its colour scheme only from a preference.
  const dark = FIREFOX && options.colorScheme === "dark" ? await launch({ "layout.css.prefers-color-scheme.content-override": 0 }) : undefined;
  if (dark) others.push(dark);
  const page = await (dark ?? browser).newPage({ viewport: { width: 1366, height: 768 }, ...options });
  page.setDefaultTimeout(60_000);
  const problems = [];
  page.on("console", (message) => message.type() === "error" && !failedRequests && problems.push(message.text()));
  page.on("pageerror", (error) => problems.push(error.message));
  page.on("request", (request) => failedRequests || request.url().startsWith(new URL(".", url).href) || problems.push(request.url()));
  await page.goto(url);
  await use(page);
  assert.deepEqual(problems, []);
  await page.close();
}

/** Writes question files into a new folder, and returns its path. */
function questions(t, files) {
  const folder = fs.mkdtempSync(`${os.tmpdir()}/fencepost-`);
  t.after(() => fs.rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(`${folder}/${name}`, text);
  return folder;
}

const screenshot = (page, name) => page.screenshot({ path: `target/screenshots/${FIREFOX ? "firefox-" : ""}${name}.png` });

module.exports = { explore, questions, screenshot, withPage };
