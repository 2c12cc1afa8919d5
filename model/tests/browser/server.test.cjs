// Uses the explorer beside its straight path: wrong links, restarts and searches. Run it with .ci/checks/explorer.sh.
"use strict";

const assert = require("node:assert/strict");
const { spawnSync } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const { test } = require("node:test");
const { explore, questions, screenshot, withPage } = require("./browser.cjs");

const LATE_COMMIT = "fencing/kafka-4.3/two-members-two-targets";
/** No test waits for the end of its search. */
const LARGE = "replication/kafka-4.4/general:brokers=3:writes=2,2,2:epochs=3:crashes=1";
const FAILED_REQUESTS = { failedRequests: true };

const choices = (page) => page.locator("h2:text('Next Action') + ul a");
const isAt = (page, path) => page.locator("#command", { hasText: new RegExp(`--path ${path}$`) }).waitFor();
const says = (page, words) => page.locator("#notice", { hasText: words }).waitFor();
const progress = (page, words) => page.locator("#progress", { hasText: words }).waitFor();

async function stop(server) {
  server.kill();
  await once(server, "exit");
}

test("the address: a wrong path gives a message and the way back, in a new tab and in an open one", async (t) => {
  const { url } = await explore(t);
  const explorer = `${url}explore/kafka-6361/`;
  await withPage(`${explorer}#/steps/0/0/2/2/9/2/1`, async (page) => {
    await says(page, /step 4 takes action 9, but there are only \d/);
    await screenshot(page, "explorer-wrong-step");
    await page.getByRole("link", { name: "Go to step 3" }).click();
    await isAt(page, "0/0/2/2");
    for (const [hash, words] of [
      ["#/steps/0/0/2/x", /`0\/0\/2\/x` is not a path/],
      ["#/steps/0//2", /`0\/\/2` is not a path/],
      ["#/steps/7", /initial state 7/],
      ["#/steps/0/0/2/2/2/2/1/1/0/0/99999999999999999999999", /is not a path/],
      ["#/steps/0/0/2?offset=9", /goes back 9 steps, but its path has only 2/],
      ["#/steps/0/0/2?offset=-1", /a path looks like/],
      ["#/<b>", /a path looks like/],
    ]) {
      await page.goto(explorer + hash);
      await says(page, words);
      assert(await page.isHidden("main"), hash);
      await page.getByRole("link", { name: "Open the start" }).click();
      await page.locator("svg .offending").first().waitFor();
      assert(await page.isHidden("#notice"));
    }
    for (const name of ["kafka-6361", "KIP-279", "kip279/"]) {
      await page.goto(`${url}explore/${name}#/steps/0/0/2?offset=1`);
      await isAt(page, "0/0/2");
      assert.equal(page.url(), `${explorer}#/steps/0/0/2?offset=1`);
    }
    await page.goto(`${url}explore/lost-akc/`);
    await screenshot(page, "no-such-page");
    await page.getByRole("link", { name: "lost-ack", exact: true }).click();
    await page.locator(".frame.current").waitFor();
  }, FAILED_REQUESTS);
});

test("the address: a slow step does not replace a later one", async (t) => {
  const { url } = await explore(t, LATE_COMMIT);
  await withPage(url, async (page) => {
    await isAt(page, "0");
    const slow = new Promise((resolve) => page.route("**/.states/0/0", resolve));
    await page.goto(new URL("#/steps/0/0", page.url()).href);
    const route = await slow;
    await page.goto(new URL("#/steps/0/1", page.url()).href);
    await isAt(page, "0/1");
    await Promise.all([page.waitForEvent("requestfinished", (request) => request.url().endsWith("/0/0")), route.continue()]);
    await page.waitForEvent("requestfinished", (request) => request.url().endsWith(".status"));
    assert.match(await page.innerText("#command"), /--path 0\/1$/);
  });
});

test("the address: an open tab notices a stopped server and an edited question", async (t) => {
  const file = `${questions(t, { "q.yaml": `title: Can a::b commit <late>?\nconfiguration: ${LATE_COMMIT}` })}/q.yaml`;
  const first = await explore(t, "--config", file, "--violates", "S3", "--open");
  const [restart, pageUrl] = [["--config", file, "--address", new URL(first.url).host], await first.nextUrl()];
  await withPage(pageUrl, (steps) => withPage(new URL("#/steps/0/0", first.url).href, async (page) => {
    await isAt(page, "0/0");
    assert.match(await page.innerText("nav"), /Can a::b commit <late>\?: fencing/);
    assert.equal(await steps.innerText("h1"), "Can a::b commit <late>?");
    await stop(first.server);
    await choices(page).last().click();
    await Promise.all([says(page, "The server has stopped"), says(steps, "The server has stopped"), page.locator("main").waitFor({ state: "hidden" })]);
    await screenshot(page, "explorer-stopped");

    // The same question continues where the tab was.
    const second = await explore(t, ...restart, "--violates", "S3");
    await isAt(page, "0/0/\\d");
    await Promise.all([page, steps].map((tab) => tab.locator("#notice").waitFor({ state: "hidden" })));

    await stop(second.server);
    fs.writeFileSync(file, "configuration: replication/kafka-4.4/fast-fail-over");
    await explore(t, ...restart);
    await page.evaluate(() => (location.hash += "/0"));
    await Promise.all([says(page, /another question.*show fencing.* --path 0\/0\/\d/), says(steps, "another question")]);
    assert(await page.isHidden("main"));
    await screenshot(page, "explorer-changed");
    await screenshot(steps, "page-changed");
    await page.getByRole("link", { name: "Open the current question" }).click();
    await page.locator("#command", { hasText: /show replication.* --path 0/ }).waitFor();
    await steps.getByRole("link", { name: "Load this address again" }).click();
    await steps.locator("#superseded", { hasText: /current question: .*q\.yaml: replication/ }).waitFor();
    await steps.locator("#verdict", { hasText: "violates no-zombie-commit" }).waitFor();
  }, FAILED_REQUESTS), FAILED_REQUESTS);
});

test("the address: a printed link keeps its question after an edit and a restart", async (t) => {
  const question = "configuration: fencing/4.4/two-members-one-target\nrules: {commit_check: strict}\n";
  const file = `${questions(t, { "q.yaml": question })}/q.yaml`;
  const first = await explore(t, "--config", file, "--violates", "owner-commit-accepted");
  const texts = async (page) => {
    await page.locator("#verdict", { hasText: "violates owner-commit-accepted" }).waitFor();
    return Promise.all(["#verdict", "#faulty_step", "#command"].map((part) => page.innerText(part)));
  };
  let before;
  await withPage(first.url, async (page) => {
    before = await texts(page);
    await progress(page, /^FAIL /);
    assert.equal(await page.locator("#superseded").count(), 0);
    const shown = spawnSync("sh", ["-c", before[2].replace(/^\S+/, process.env.FENCEPOST_MODEL)], { encoding: "utf8" }).stdout;
    assert(shown.includes(before[1]), shown);
    await screenshot(page, "explorer-of-a-file");
    await page.getByRole("link", { name: "This path on one page" }).click();
    assert.equal(await page.innerText("#why a"), before[1]);
  }, FAILED_REQUESTS);
  await stop(first.server);
  fs.writeFileSync(file, `${question}set: {commits: 2}`);
  await explore(t, "--config", file, "--address", new URL(first.url).host);
  await withPage(first.url, async (page) => {
    assert.deepEqual(await texts(page), before);
    await screenshot(page, "explorer-superseded");
    await page.getByRole("link", { name: "Open the current question" }).click();
    await page.locator("#command", { hasText: "commits=2" }).waitFor();
  }, FAILED_REQUESTS);
});

test("the address: a path beyond a property's condition says what was not checked", async (t) => {
  const question = "replication/4.4/general:writes=1,0:fences=1:fenced=A:unclean=1:shrinks=1";
  await withPage((await explore(t, question, "--path", "0/0/0/0/0/3/5/5")).url, async (page) => {
    await page.locator("#caveats", { hasText: /^Not checked after an unclean election.*no-acked-record-lost/ }).waitFor();
    await screenshot(page, "explorer-caveat");
  });
});

test("the address: it names its configuration, which any server opens", async (t) => {
  const first = await explore(t, LATE_COMMIT, "--set", "members=3");
  const route = new URL((await fetch(first.url)).url).pathname;
  assert.equal(route, `/explore/${LATE_COMMIT}:members=3/`);
  const { url } = await explore(t, "replication/kafka-4.4/fast-fail-over");
  await withPage(new URL(`${route}#/steps/0/1`, url).href, async (page) => {
    await page.locator("#command", { hasText: /show .?fencing.*members=3.* --path 0\/1$/ }).waitFor();
    assert.match(await page.title(), /^fencing.*members=3$/);
  });
});

test("the search: a rule that takes no effect earns no pass", async (t) => {
  await withPage((await explore(t, "replication/4.4/fast-fail-over", "--rule", "KIP-903=undone")).url, async (page) => {
    await page.click("#run");
    await progress(page, /^ERROR .*KIP-903.* took no effect/);
    assert.doesNotMatch(await page.textContent("#others"), /Safety holds/);
    assert.match(await page.title(), /--rule KIP-903=undone/);
  });
});

test("the address: a story that passes is found by its title, and takes no bug's name", async (t) => {
  const story = (title) => `title: ${title}\nconfiguration: replication/4.4\nsteps: [{produce: A}]`;
  const { url } = await explore(t, questions(t, { "a.yaml": story("Giraffe 日本語"), "b.yaml": story("lost ack") }));
  const opens = async (name) => (await fetch(new URL(name, url))).url;
  assert.equal(await opens("/lostack"), await opens("/lost-ack"));
  await withPage(new URL("/index.html#search=giraffe", url).href, async (page) => {
    await page.locator("#count", { hasText: /^1 of/ }).waitFor();
    assert.deepEqual(await page.locator(".subject h2 a:visible").allInnerTexts(), ["Giraffe 日本語"]);
    assert.equal(await opens("/giraffe-日本語"), await page.locator(".subject h2 a:visible").evaluate((link) => link.href));
  });
});

test("the address: a review's page leads to both designs in the explorer, and back", async (t) => {
  const report = `${questions(t, {})}/report.json`;
  spawnSync(process.env.FENCEPOST_MODEL, ["check", "fencing/4.4/two-members-one-target", "--rule", "commit_check=strict", "--json", report]);
  await withPage((await explore(t, report)).url, async (page) => {
    assert.match(await page.innerText("h1"), /^Review of .*commit_check=strict/);
    await screenshot(page, "review-index");
    await page.getByRole("link", { name: /^Added: / }).first().click();
    await page.locator(".frame.current h2", { hasText: "with the change" }).waitFor();
    await screenshot(page, "review-added");
    await page.keyboard.press("f");
    await page.locator(".frame.current h2", { hasText: "without the change" }).waitFor();
    const here = page.url();
    await page.getByRole("link", { name: "Stateright's explorer" }).click();
    await page.locator("#verdict", { hasText: "violates no property" }).waitFor();
    assert.doesNotMatch(await page.innerText("#command"), /strict/);
    await page.getByRole("link", { name: "Back to the page" }).click();
    await page.waitForURL(here);
    await page.setViewportSize({ width: 390, height: 800 });
    await screenshot(page, "phone-review");
    assert((await page.evaluate(() => document.documentElement.scrollWidth)) <= 390);
  });
});

test("a long title and a long log stay readable", async (t) => {
  const steps = "[append k, append l, {append: [k, tombstone]}, append l, append k, append m, append k, append l, {append: [l, tombstone]}, append k, roll, clean]";
  const folder = questions(t, { "a.yaml": `title: ${"W".repeat(300)}\nconfiguration: compaction/4.4\nsteps: ${steps}` });
  spawnSync(process.env.FENCEPOST_MODEL, ["gallery", "--out", `${folder}/pages`, `${folder}/a.yaml`]);
  for (const width of [390, 1280]) {
    await withPage(`file://${folder}/pages/index.html`, async (page) => {
      const overflow = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert((await overflow()) <= 0);
      await page.locator(".entries a").first().click();
      await page.locator(".frame.current .cell.offending").first().waitFor();
      await screenshot(page, `${width}-long-log`);
      assert((await overflow()) <= 0);
      const words = page.locator(".frame.current .cell > *", { hasText: /^\S+$/ });
      assert.deepEqual(await words.evaluateAll((all) => all.filter((word) => word.offsetHeight > 20).map((word) => word.textContent)), []);
      const culprit = await page.locator(".frame.current .cell.offending").first().boundingBox();
      assert(culprit.x >= 0 && culprit.x + culprit.width <= width);
    }, { viewport: { width, height: 800 } });
  }
});

test("the explorer opens with its button in view, and says what the last step has decided and cleared", async (t) => {
  const { url } = await explore(t, "replication/4.4/fast-fail-over", "--rule", "KIP-279=undone", "--path", "0/0/2/2/2/2/1/0/0/0/0");
  await withPage(url, async (page) => {
    const isInView = async (locator) => ((box) => box.y >= 0 && box.y < 768)(await locator.first().boundingBox());
    assert(await isInView(page.locator("svg text", { hasText: "so it truncates nothing" })));
    assert(await isInView(page.locator("svg text", { hasText: "truncation: cleared*" })));
    assert.match(await page.innerText(".path-list li:last-child"), /^B receives from A: /);
    await screenshot(page, "explorer-decision");
    await page.goto(new URL("/explore/kip-320/", url).href);
    await page.locator("svg .offending").first().waitFor();
    assert(await isInView(page.locator("#run")));
    assert(await isInView(page.locator("h2:text('Next Action')")));
    await screenshot(page, "explorer-long-path");
    assert.match(await page.locator("#page").getAttribute("href"), /^\/kip-320\.html$/);
  }, FAILED_REQUESTS);
});

test("the search: its counterexamples are those of check, and the other properties fold away", async (t) => {
  const [configuration, report] = ["consumer/kip-320/lost-suffix", `${questions(t, {})}/report.json`];
  spawnSync(process.env.FENCEPOST_MODEL, ["check", configuration, "--json", report]);
  const [summary, ...violations] = JSON.parse(fs.readFileSync(report, "utf8")).verdicts;
  assert(violations.length > 0);
  await withPage((await explore(t, configuration)).url, async (page) => {
    await page.click("#run");
    await progress(page, /^PASS .* Checked all [\d,]+ states/);
    const links = page.locator("h3:text-is('Global') + ul a");
    const paths = await links.evaluateAll((all) => all.map((link) => link.hash.replace("#/steps/", "")));
    assert.deepEqual(paths.sort(), violations.map((violation) => violation.path).sort());
    assert.match(await page.innerText("nav"), new RegExp(`Unique States:\\s+${summary.unique.toLocaleString("en-US")}\\b`));
    assert.equal(await page.locator("#others li:visible").count(), 0);
    assert((await choices(page).first().boundingBox()).y < 768);
    await links.first().click();
    await page.getByLabel("Per-state?").check();
    await page.locator(".path-list li:last-child", { hasText: /^\s*\[\S+ violates / }).waitFor();
    assert.match(await page.innerText(".path-list li:nth-child(3)"), /^\[no violation\b/);
    await screenshot(page, "explorer-searched");
  });
});

test("the search: a fix shows no counterexample that only its baseline has", async (t) => {
  await withPage((await explore(t, "fencing/kafka-4.2/two-members-two-targets", "--rule", "KIP-1251=applied")).url, async (page) => {
    await page.click("#run");
    await progress(page, /^PASS .* 1 property fixed, 1 left/);
    assert.equal(await page.locator("h3:text-is('Global') + ul a").count(), 1);
  });
});

test("the search: it shows progress, outlives other tabs and stops on request", async (t) => {
  const { url } = await explore(t, LARGE);
  await withPage(url, async (page) => {
    await page.click("#run");
    await progress(page, /^Searching for \d+ s, with [\d,]+ states so far\.$/);
    for (const name of ["lost-ack", "kafka-6361", "kip-1251", "replaced-record", "stale-abort-entry"]) {
      for (const route of [".states/0", ".status"]) assert((await fetch(new URL(`/explore/${name}/${route}`, url))).ok);
    }
    await page.reload();
    await choices(page).first().click();
    await progress(page, /^Searching for \d+ s, with [\d,]{3,} states/);
    assert(await page.isDisabled("#run"));
    await screenshot(page, "explorer-searching");
    await page.click("#stop");
    await progress(page, /^ERROR You stopped the search .* undecided/);
    assert(await page.isHidden("#others"));
    assert(await page.isEnabled("#run"));
  });
});

for (const [name, value] of [["state", "1000"], ["time", "1"], ["memory", "75"]]) {
  test(`the search: it says that the ${name} limit has ended it`, async (t) => {
    const { url, server } = await explore(t, LARGE, `--${name}-limit`, value);
    let errors = "";
    server.stderr.on("data", (text) => (errors += text));
    await withPage(url, async (page) => {
      await page.click("#run");
      await progress(page, `The ${name} limit (--${name}-limit ${value}) ended the search`);
      assert.doesNotMatch((await page.textContent("nav")) + errors, /holds|stuck/);
      await screenshot(page, `explorer-${name}-limit`);
    });
  });
}

test("a linked step is readable in Stateright's explorer, also in a small window", async (t) => {
  const { url } = await explore(t);
  for (const [width, height] of [[640, 360], [195, 375]]) {
    await withPage(`${url}explore/kip-320/`, async (page) => {
      const box = await page.locator(".path-list li:nth-child(n+3) .is-selected-state").boundingBox();
      assert(box.y >= 0 && box.y + box.height <= height, `${box.y}`);
      assert((await page.evaluate(() => document.documentElement.scrollWidth)) <= width);
      await screenshot(page, `${width}-explorer`);
    }, { viewport: { width, height } });
  }
});
