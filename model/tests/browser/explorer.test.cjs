// Uses Stateright's explorer through `explore` in Chromium. Run it with .ci/checks/explorer.sh.
"use strict";

const assert = require("node:assert/strict");
const { execFileSync } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const { test } = require("node:test");
const { explore, screenshot, withPage } = require("./browser.cjs");

/** The URL of a page's shortest run in Stateright's explorer. Any other URL stays as it is. */
const inExplorer = (url) => url.replace(/([^/]+)\.html$/, "explore/$1");

// Per protocol: a finding, its property, and a part of its harm.
const CASES = [
  ["replication", "lost-ack", "P1d", "acknowledged at step 12"],
  ["compaction", "stale-abort-entry", "S2", "Key k was deleted at offset 3"],
  ["fencing", "late-subscription", "L1", "member a subscribes to the topic of u-0"],
  ["consumer", "replaced-record", "P5-told", "the consumer read a record"],
];
const links = (rows) => rows.locator('td:first-child > a:not([href^="finding-"])').evaluateAll((all) => all.map((link) => link.href));

for (const [protocol, finding, id, harm] of CASES) {
  test(`${protocol}: filter, open, step back and take another action`, async (t) => {
    await withPage((await explore(t)).url, async (page) => {
      const row = page.locator(`tr[data-name="${finding}"]`);
      const rows = page.locator("tbody tr:not([hidden])");
      const data = await row.evaluate((element) => ({ ...element.dataset }));
      for (const key of ["protocol", "variant", "property"]) {
        [data[key]] = data[key].split(" ");
        await page.selectOption(`[name=${key}]`, data[key]);
        const shown = await rows.evaluateAll((all, key) => all.map((element) => element.dataset[key]), key);
        assert(shown.length > 0 && shown.every((values) => values.split(" ").includes(data[key])));
      }
      await page.fill("[name=search]", "no-such-word");
      assert.equal(await rows.count(), 0);
      await page.fill("[name=search]", finding);
      const bug = await row.locator("a").first().innerText();
      await row.locator("a").first().click();
      await page.locator("#finding", { hasText: "Workaround" }).waitFor();
      await page.keyboard.press("End");
      await page.getByRole("link", { name: "Stateright's explorer" }).click();
      await page.locator("nav", { hasText: bug }).waitFor();

      await page.locator("svg", { hasText: harm }).waitFor();
      const title = `${data.property} (${id})`;
      await page.getByRole("link", { name: title }).waitFor();
      assert.doesNotMatch(await page.innerText("nav"), /Searching|Safety holds/);
      await screenshot(page, `explorer-${finding}`);
      await page.getByLabel("Current state?").check();
      const verdict = page.locator("h3:text-is('Current state') + ul li", { hasText: title });
      assert.match(await verdict.innerText(), /Counterexample found/);

      const violation = new URL(page.url()).hash;
      await page.keyboard.press("ArrowUp");
      await verdict.getByText(/(Holds|Not exercised) in this state/).waitFor();
      // Some last steps have no alternative, so the new path branches off one step earlier.
      const steps = violation.split("/").length - 3;
      await page.keyboard.press("ArrowUp");
      await page.locator("svg", { hasText: `After step ${steps - 2}:` }).waitFor();
      const taken = violation.slice(0, violation.lastIndexOf("/"));
      const other = page.locator(`h2:text('Next Action') + ul a:not([href="${taken}"])`).first();
      const action = await other.innerText();
      await other.click();
      await page.locator("svg", { hasText: `After step ${steps - 1}:` }).waitFor();
      assert.equal(await page.innerText(".path-list li:last-child .is-selected-state"), action);
    });
  });
}

/** Runs a line of shell with both programs, and returns its output. */
function shell(line, input = "") {
  const programs = 'fencepost-model() { "$FENCEPOST_MODEL" "$@"; }; fencepost-conformance() { "$FENCEPOST_CONFORMANCE" "$@"; }';
  return execFileSync("bash", ["-c", `${programs}; ${line}`], { input, encoding: "utf8" });
}

const STARTERS = shell("fencepost-model check --list '*/starter-2'").match(/\S+\/starter-2/g) ?? [];
assert(STARTERS.length >= 8);

for (const name of [...STARTERS, "KIP-279"]) {
  test(`${name}: a clicked path becomes text, a page and a trace that the reference passes`, async (t) => {
    const [model] = name.split("/");
    let [command, steps] = ["", 0];
    await withPage(inExplorer((await explore(t, name)).url), async (page) => {
      const choices = page.locator("h2:text('Next Action') + ul a");
      const isAt = (path) => page.locator("#command", { hasText: new RegExp(`--path ${path}$`) }).waitFor();
      await page.waitForURL(/#\/steps\/0/);
      let path = new URL(page.url()).hash.replace("#/steps/", "");
      for (let click = 0; click < 6; click++) {
        await isAt(path);
        const count = await choices.count();
        if (count === 0) break;
        const index = (click * 3) % count;
        await choices.nth(index).click();
        path += `/${index}`;
      }
      await isAt(path);
      // The command has the whole list of steps, whichever is selected.
      await page.keyboard.press("ArrowUp");
      await page.locator(".path-list li:nth-last-child(2) .is-selected-state").waitFor();
      [command, steps] = [await page.innerText("#command"), path.split("/").length - 1];
      await screenshot(page, `command-${model}`);
    });
    assert.match(shell(command), new RegExp(`^${steps} steps of |(fails in|in this run of) ${steps} steps:`));
    assert.match(shell("fencepost-conformance replay -", shell(`${command} --format yaml`)), /PASS {2}1 passed/);
    const file = `${process.cwd()}/target/screenshots/scenario-${model}.html`;
    fs.writeFileSync(file, shell(`${command} --format html`));
    await withPage(`file://${file}`, async (page) => {
      await screenshot(page, `scenario-${model}`);
      await page.keyboard.press("End");
      await page.keyboard.press("ArrowLeft");
      assert.equal(await page.textContent(".frame.current h2"), `After step ${steps - 1}`);
    });
  });
}

test("replication: a story opens at its violation, and its page has the fix", async (t) => {
  const { url, nextUrl } = await explore(t, "stories/kip-101", "--open");
  await withPage(url, (page) => page.locator("svg .offending").first().waitFor());
  await withPage(await nextUrl(), async (page) => {
    assert.match(await page.innerText("#why"), /first differ at step \d+.*KAFKA-1211/s);
    assert.equal(await page.innerText("#with-fix"), "With the fix");
    await screenshot(page, "story");
  });
});

test("a configuration is served at the root, and a complete search decides the other properties", async (t) => {
  const { url, nextUrl } = await explore(t, "consumer/kip-320/lost-suffix", "--violates", "P5-told", "--open");
  assert.match(url, /:\d+\/explore\/consumer\/kip-320\/lost-suffix\/#\/steps\/0\//);
  assert.match(await nextUrl(), /:\d+\/consumer-.*\.html\?path=0/, "--open passes the page's URL to $BROWSER");
  assert.equal((await fetch(new URL("/.states/0/999", url))).status, 404);
  await withPage(url, async (page) => {
    await page.locator("svg .offending").first().waitFor();
    await page.getByText("Run to completion").click();
    await page.click("#others summary");
    await page.locator("nav li", { hasText: /Safety holds.*P7d/s }).waitFor();
  });
});

test("a property that was switched off or not exercised is never said to hold", async (t) => {
  const unclean = "replication/fixed/general:start.isr=A:writes=1,0:fences=1:fenced=A:unclean=1";
  await withPage((await explore(t, unclean)).url, async (page) => {
    await page.locator("nav li", { hasText: /States:\s+not counted yet/ }).first().waitFor();
    await page.getByText("Run to completion").click();
    await page.click("#others summary");
    await page.locator("nav li", { hasText: /not checked after an unclean election.*no-acked-record-lost/s }).waitFor();
    await page.locator("nav li", { hasText: /Not exercised.*replicas-catch-up/s }).waitFor();
    await page.locator("nav li", { hasText: /Safety holds.*one-leader-per-epoch/s }).waitFor();
    await screenshot(page, "explorer-undecided");
  });
});

test("the pages fit a phone", async (t) => {
  const { url } = await explore(t);
  for (const name of ["index.html", "finding-lost-ack.html", "explore/lost-ack"]) {
    await withPage(url, async (page) => {
      await page.setViewportSize({ width: 390, height: 800 });
      await page.goto(new URL(name, url).href);
      await page.locator("svg, table, article").locator("visible=true").first().waitFor();
      await screenshot(page, `phone-${name.replace(/\W/g, "-")}`);
      assert((await page.evaluate(() => document.documentElement.scrollWidth)) <= 390, name);
    });
  }
});

test("the late commit stays marked after it arrives", async (t) => {
  await withPage(inExplorer((await explore(t, "h1")).url), async (page) => {
    await page.locator("h2:text('Next Action') + ul a", { hasText: /commit/ }).first().click();
    await page.locator("svg", { hasText: "After step 14:" }).locator("text", { hasText: "was accepted, although" }).waitFor();
    await screenshot(page, "explorer-after-the-commit");
  });
});

test("fifty counterexamples share four processes, which end with the server", { timeout: 600_000 }, async (t) => {
  const { server, url } = await explore(t);
  await withPage(url, async (page) => {
    await screenshot(page, "index");
    const pages = (await links(page.locator("tbody tr"))).slice(0, 50);
    const opened = pages.map(inExplorer);
    // The first one is opened again after its process has ended.
    for (const link of [...opened, opened[0]]) assert.equal((await (await fetch(`${link}/.states`)).json()).length, 1);
  });
  const isChild = (pid) =>
    fs.promises.readFile(`/proc/${pid}/status`, "utf8").then((text) => text.includes(`PPid:\t${server.pid}\n`), () => false);
  const children = await Promise.all(fs.readdirSync("/proc").filter(Number).map(isChild));
  assert.equal(children.filter(Boolean).length, 4);
  server.kill("SIGKILL");
  // The children inherit standard error, so it closes only when all of them have exited.
  await once(server, "close");
});
