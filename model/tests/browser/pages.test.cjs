// Uses the index and the counterexamples' pages in Chromium. Run it with .ci/checks/explorer.sh, which writes the gallery first.
"use strict";

const assert = require("node:assert/strict");
const { execFileSync } = require("node:child_process");
const fs = require("node:fs");
const { test } = require("node:test");
const { fileURLToPath, pathToFileURL } = require("node:url");
const { explore, screenshot, withPage } = require("./browser.cjs");

const GALLERY = pathToFileURL("target/gallery/").href;
// Per model: a finding, the step at which Kafka errs, its lanes, and the row that breaks the property.
const CASES = [
  ["lost-ack", 12, "producer, A, B, C, controller", "C"],
  ["stale-abort-entry", 10, "producer p, client, cleaner, broker A", "broker A"],
  ["late-commit-after-second-revocation", 12, "coordinator, member a, member b, assignor", "offsets"],
  ["replaced-record", 11, "producer, controller, A, B, consumer, application", "consumer"],
  ["static-member-misses-a-rebalance", 14, "coordinator, client a, client b", "offsets"],
  ["deleted-replica-elected", 8, "operator, controller, A, B, C, D, E", "D"],
  ["compaction-hides-divergence", 7, "producer, controller, A, B, C", "A"],
];
const FINDINGS = fs
  .readdirSync("fixtures/bugs/findings")
  .filter((file) => file.endsWith(".json"))
  .map((file) => ({ name: file.slice(0, -5), ...JSON.parse(fs.readFileSync(`fixtures/bugs/findings/${file}`, "utf8")) }));

const show = (...args) => execFileSync(process.env.FENCEPOST_MODEL, ["show", ...args], { encoding: "utf8" });
const oneLine = (text) => text.replace(/\s+/g, " ").trim();
const shows = (page, at) => page.locator(`.run.current .frame.current[data-at="${at}"]`).waitFor();

/** Runs in the page. Goes through all steps, and returns what is wrong with the layout. */
function layoutProblems(mustFit) {
  const problems = new Set();
  const press = (key) => dispatchEvent(new KeyboardEvent("keydown", { key }));
  const places = new Map();
  const isInside = (inner, outer) => inner.top >= outer.top - 1 && inner.bottom <= outer.bottom + 1;
  const box = (selector) => document.querySelector(selector).getBoundingClientRect();
  press("Home");
  for (const item of document.querySelectorAll(".run.current .steps li")) {
    if (!isInside(item.getBoundingClientRect(), box(".run.current .steps"))) problems.add("the step is scrolled away");
    const text = item.querySelector(".action").getBoundingClientRect();
    if (text.left > innerWidth - 150 || text.right > innerWidth) problems.add("a step has no room for its text");
    for (const row of document.querySelectorAll(".frame.current .row:not(.heading)")) {
      const name = row.querySelector(".name b").textContent;
      const top = row.getBoundingClientRect().top - box(".run.current .frames").top;
      if (Math.abs(top - (places.get(name) ?? top)) > 1) problems.add(`the row ${name} moves`);
      places.set(name, top);
    }
    const states = document.querySelector(".run.current .states");
    if (states.scrollWidth > states.clientWidth) problems.add("the state is too wide");
    if (mustFit && states.scrollHeight > states.clientHeight) problems.add("the state is too high");
    for (const part of mustFit ? ["h1", "#why", ".run.current .steps", ".run.current .states"] : []) {
      if (!isInside(box(part), { top: 0, bottom: innerHeight })) problems.add(`${part} is off the screen`);
    }
    if (document.documentElement.scrollWidth > innerWidth) problems.add("the page is too wide");
    press("ArrowRight");
  }
  return [...problems];
}

for (const [name, errs, lanes, culprit] of CASES) {
  test(`${name}: the opening step, the keys, the links and a phone`, async () => {
    await withPage(`${GALLERY}${name}.html`, async (page) => {
      await shows(page, `step-${errs}`);
      await screenshot(page, `page-${name}`);
      assert.equal((await page.locator(".run.current .lane-names b").allTextContents()).join(", "), lanes);
      const participants = [...show(name, "--format", "mermaid").matchAll(/participant \w+ as (.*)/g)];
      assert.equal(participants.map((match) => match[1]).join(", "), lanes);
      const terminal = oneLine(show(name));
      for (const text of await page.locator("#why, .run.current :is(.action, .note)").allTextContents()) {
        assert(terminal.includes(oneLine(text)), `show lacks: ${text}`);
      }

      await page.click("#with-fix");
      await shows(page, `step-${errs}-fixed`);
      assert((await page.locator(".frame.current .differs, .run.current [aria-current=true] .differs").count()) > 0);
      await page.keyboard.press("End");
      assert.equal(await page.locator(".frame.current .offending").count(), 0);
      await page.keyboard.press("f");
      assert.deepEqual(await page.locator(".frame.current .culprit .name b").allTextContents(), [culprit]);
      await page.keyboard.press("Home");
      await page.keyboard.press("ArrowRight");
      await page.keyboard.press("ArrowRight");
      await page.keyboard.press("ArrowLeft");
      assert.equal(await page.evaluate(() => location.hash), "#step-1");
      await page.locator(".run.current .steps li").nth(3).click();
      await page.waitForURL(/#step-3$/);
      await page.reload();
      await shows(page, "step-3");
      await page.click("#why a");
      await shows(page, `step-${errs}`);
      assert.equal(await page.textContent("#yaml"), show(name, "--format", "yaml"));

      await page.setViewportSize({ width: 390, height: 800 });
      assert.deepEqual(await page.evaluate(layoutProblems, false), []);
      await screenshot(page, `phone-${name}`);
      const title = await page.innerText("h1");
      await page.getByRole("link", { name: "The finding's page" }).click();
      await page.locator("article h1", { hasText: title }).waitFor();
      await page.getByRole("link", { name: "Step by step" }).click();
      await shows(page, `step-${errs}`);
    });
  });
}

test("every finding fits one screen, keeps its layout and marks a culprit", async () => {
  await withPage(`${GALLERY}index.html`, async (page) => {
    for (const { name } of FINDINGS.filter((finding) => finding.path)) {
      await page.goto(`${GALLERY}${name}.html`);
      assert.deepEqual(await page.evaluate(layoutProblems, true), [], name);
      assert((await page.locator(".frame.current .offending").count()) > 0, name);
    }
    await page.addStyleTag({ content: ".frame { grid-template-rows: none !important; align-content: start } .value { font-size: 40px }" });
    assert.match((await page.evaluate(layoutProblems, true)).join(), /too high.*moves|moves.*too high/, "the check sees a bad layout");
  });
});

test("every link of the gallery leads to a file", () => {
  const folder = fileURLToPath(GALLERY);
  const files = new Set(fs.readdirSync(folder));
  for (const file of files) {
    for (const [, target] of fs.readFileSync(folder + file, "utf8").matchAll(/<a [^>]*href="([^"#:]+)["#]/g)) {
      assert(files.has(target), `${file} links to ${target}`);
    }
  }
});

test("the index starts with all findings by rank, and filters them", async () => {
  await withPage(`${GALLERY}index.html`, async (page) => {
    const names = (rows) => rows.evaluateAll((all) => all.map((row) => row.dataset.name));
    const shown = () => names(page.locator("tbody tr:visible"));
    const listed = await names(page.locator(".group").first().locator("tbody tr"));
    assert.deepEqual([...listed].sort(), FINDINGS.map((finding) => finding.name).sort());
    // A likely bug outranks a loss that needs four delays, and findings with one root cause follow each other.
    assert(listed.indexOf("early-auto-commit") < listed.indexOf("proposal-dropped"));
    assert.equal(listed.indexOf("crash-before-the-checkpoint"), listed.indexOf("stale-abort-entry") + 1);
    assert.deepEqual(await page.locator(".group:not([open]) h2").allTextContents(), ["Earlier and rejected designs", "Mutants"]);
    await screenshot(page, "index");

    for (const { name, symptoms } of FINDINGS.filter((finding) => finding.symptoms).slice(0, 3)) {
      await page.fill("[name=search]", symptoms[0]);
      assert((await shown()).includes(name), symptoms[0]);
    }
    await page.fill("[name=search]", "KAFKA-18991");
    await page.locator("tbody tr:visible", { hasText: "replication/kafka-4.0/" }).first().waitFor();
    // Eligible leader replicas came after 3.9.
    const has = async () => (await shown()).filter((name) => ["deleted-replica-elected", "early-stamp"].includes(name));
    await page.fill("[name=search]", "3.9.1");
    assert.deepEqual(await has(), ["early-stamp"]);
    await page.fill("[name=search]", "");
    await page.selectOption("[name=release]", "3.9.2");
    assert.deepEqual(await has(), ["early-stamp"]);
    await page.selectOption("[name=release]", "4.4.0");
    assert.deepEqual(await has(), ["deleted-replica-elected", "early-stamp"]);
    const filtered = await shown();
    await page.goto("about:blank").then(() => page.goto(`${GALLERY}index.html#release=4.4.0`));
    assert.deepEqual(await shown(), filtered);
    await page.selectOption("[name=protocol]", "fencing");
    assert.match(page.url(), /#release=4.4.0&protocol=fencing$/);
  });
});

test("a user's question shows who is down, what a broker believes, and where the guarantee ends", async (t) => {
  const question = "replication/fixed/general:start.isr=A:writes=1,0:fences=1:fenced=A:unclean=1:min_isr=1";
  const { nextUrl } = await explore(t, question, "--unconditional", "--violates", "P1d", "--open");
  await withPage(await nextUrl(), async (page) => {
    assert.match(await page.innerText("#why"), /^The guarantee ends at step \d+\. .*after an unclean election/);
    assert.match(await page.innerText(".frame.current .row.fenced .value.stale"), /^leader epoch 0\s*controller: [1-9]/);
    await page.keyboard.press("End");
    assert.deepEqual(await page.locator(".frame.current .culprit .name b").allTextContents(), ["B"]);
  });
});

test("a page opens its own steps in Stateright's explorer", async (t) => {
  await withPage(await (await explore(t, "deleted-replica-elected", "--open")).nextUrl(), async (page) => {
    await page.locator(".run.current .action", { hasText: "the operator cancels the reassignment" }).waitFor();
    assert.deepEqual(await page.locator(".frame.current .row.stopped .name b").allTextContents(), ["B", "C", "E"]);
    await page.keyboard.press("End");
    await page.getByRole("link", { name: "Stateright's explorer" }).click();
    await page.locator(".path-list", { hasText: "the operator cancels the reassignment" }).waitFor();
  });
});

test("the link to the explorer keeps the step and the fix, and the panel judges that path", async (t) => {
  const { url } = await explore(t);
  for (const [hash, design, verdict] of [["8", "kafka-4.2", /^Step \d violates owner-commit/], ["2", "kafka-4.2", /^There is no violation up to step 2. Step \d violates/], ["8-fixed", "rule.", /violates no property/]]) {
    await withPage(`${url}kip-1251.html#step-${hash}`, async (page) => {
      await page.getByRole("link", { name: "Stateright's explorer" }).click();
      await page.locator("#verdict", { hasText: verdict }).waitFor();
      const command = await page.innerText("#command");
      assert(command.includes(design), command);
      assert.equal(command.split(" ").at(-1).split("/").length - 1, 8);
      assert.equal(await page.locator(".path-list li:has(.is-selected-state) ~ li").count(), 8 - parseInt(hash));
    });
  }
});

test("the index finds a bug by what its users see", async () => {
  await withPage(`${GALLERY}index.html`, async (page) => {
    for (const [words, name] of [
      ["STALE_MEMBER_EPOCH", "KIP-1251"],
      ["OffsetsForLeaderEpoch", "KAFKA-6361"],
      ["divergence", "KAFKA-6361"],
      ["LogTruncationException", "KAFKA-7747"],
      ["org.apache.kafka.common.errors.StaleMemberEpochException:", "KIP-1251"],
      ["delete.retention.ms", "KAFKA-8522"],
      ["delete.retention.ms", "KAFKA-4545"],
      ["https://issues.apache.org/jira/browse/KAFKA-6361?focusedCommentId=1", "KAFKA-6361"],
    ]) {
      await page.fill("[name=search]", words);
      assert(await page.locator(`tr[data-name="${name}"]`).isVisible(), words);
    }
  });
});

test("the index ranks as `findings` does, and reads a release in any spelling", async () => {
  await withPage(`${GALLERY}index.html`, async (page) => {
    const shown = async (words) => {
      await page.fill("[name=search]", words);
      const rows = await page.locator(".bugs tbody tr:not([hidden])").evaluateAll((all) => all.map((row) => row.dataset.foundAs));
      return rows.filter((name) => !name.startsWith("row:"));
    };
    const listed = new Set(await shown(""));
    for (const words of [
      "org.apache.kafka.common.errors.UnknownServerException: The server experienced an unexpected error when processing the request.",
      "Error building remote log auxiliary state for t-0",
      "Cannot increment the log start offset to 77 of partition pay-3 since it is larger",
      "FencedLeaderEpochException",
      "unclean.leader.election.enable=true",
      "kafka_controller_kafkacontroller_offlinepartitionscount > 0",
      "Fast leader fail over can lead to log divergence between leader and follower",
      "deleted keys tombst",
      "see pull/24992 and KIP 966",
    ]) {
      const text = execFileSync(process.env.FENCEPOST_MODEL, ["findings", words, "--format", "full"], { encoding: "utf8" });
      const names = [...text.matchAll(/^(\w[^:\n]*): /gm)].map((match) => match[1]).filter((name) => listed.has(name));
      assert(names.length > 0, words);
      assert.deepEqual(await shown(words), names, words);
    }
    for (const [plain, ...others] of [["4.3.1", "Kafka 4.3.1", "kafka-4.3.1"], ["3.9.0", "v3.9", "Apache Kafka 3.9"]]) {
      const expected = await shown(plain);
      assert(expected.length > 20 && expected.length < listed.size);
      for (const words of others) assert.deepEqual(await shown(words), expected, words);
    }
    const searched = await shown("3.5.1");
    assert.deepEqual(await shown("KAFKA-21893"), []);
    assert.match(await page.locator("#no-match:visible").innerText(), /stories/);
    await page.goto("about:blank").then(() => page.goto(`${GALLERY}index.html#release=3.5.1`));
    assert.equal(await page.inputValue("[name=release]"), "3.5.1");
    assert.deepEqual(await shown(""), searched);
  });
});

test("a page opens at its details, and warns of a fix that was withdrawn", async () => {
  await withPage(`${GALLERY}deleted-replica-elected.html#details`, async (page) => {
    assert((await page.locator("#details").boundingBox()).y < 300);
    assert(await page.isHidden("#fix-warning"));
    await page.click("#with-fix");
    assert.match(await page.locator("#fix-warning:visible").innerText(), /withdrawn/);
    await screenshot(page, "withdrawn-fix");
  });
});

test("the index puts the bug with a typed name or title first", async () => {
  await withPage(`${GALLERY}index.html#search=kip279`, async (page) => {
    const first = () => page.locator("tbody tr:visible a").first();
    assert.equal(await first().getAttribute("href"), "kafka-6361.html");
    const titles = await page.locator(".overview a").evaluateAll((all) => all.map((link) => [link.textContent, link.getAttribute("href")]));
    assert.equal(titles.length, 10);
    const names = [["KIP-320", "kip-320.html"], ["Kafka 6361", "kafka-6361.html"], ["ZOMBIE_commit", "late-commit-after-second-revocation.html"]];
    for (const [name, file] of [...titles, ...names]) {
      await page.fill("[name=search]", name);
      assert.equal(await first().getAttribute("href"), file, name);
      assert((await first().boundingBox()).y < 400, name);
    }
    await page.fill("[name=search]", "KIP-320");
    await screenshot(page, "index-search");
    await page.reload();
    assert.equal(await first().getAttribute("href"), "kip-320.html");
    await page.fill("[name=search]", "two quick elections diverge");
    assert.equal(await page.locator('tbody tr:visible a[href="kafka-6361.html"]').count(), 2);
    await page.fill("[name=search]", "");
    await page.setViewportSize({ width: 390, height: 800 });
    assert.equal(await page.locator(".overview .heads:visible").count(), 0);
    await screenshot(page, "phone-overview");
  });
});

test("every page marks the steps that its text names", () => {
  const folder = fileURLToPath(GALLERY);
  const numbers = (text, pattern) => [...new Set([...text.matchAll(pattern)].map((match) => Number(match[1])))].sort((a, b) => a - b);
  const marked = (run, mark) => numbers(run, new RegExp(`<li class="[^"]*${mark}[^>]*><a href="#step-(\\d+)`, "g"));
  let explained = 0;
  for (const file of fs.readdirSync(folder)) {
    const [page, details] = fs.readFileSync(folder + file, "utf8").split('<section id="details">');
    if (!details) continue;
    const [run, fixed = ""] = page.split('<div class="run fixed"');
    assert.deepEqual(marked(run, "errs"), numbers(page, /id="why"><a href="#step-(\d+)/g), file);
    assert.deepEqual(marked(run, "fails"), numbers(details, /id="harm">.*\n.*href="#step-(\d+)/g), file);
    const left = numbers(details, /class="left">[^#]*#step-(\d+)/g);
    assert.deepEqual(marked(fixed, "fails"), left, file);
    assert.equal(fixed.includes("verdict broken"), left.length > 0, file);
    assert.doesNotMatch(page, /<b>Step \d+ violates it/, file);
    explained += left.length;
  }
  assert(explained > 10);
});

test("a run with the fix says what else it violates, and pairs its messages", async () => {
  await withPage(`${GALLERY}kafka-20442.html#step-10-fixed`, async (page) => {
    assert.match(await page.innerText(".frame.current .verdict"), /violates fenced-client-rejoins.*another property, which also fails without the fix.*Known limit/s);
    await screenshot(page, "fix-violates-another");
    await page.goto(`${GALLERY}kip-320.html#step-16-fixed`);
    assert.doesNotMatch(await page.innerText(".frame.current .flights"), /fetch[^\n]*without the fix: none/i);
  });
});

test("a page keeps its step in the address, and refuses a step that it lacks", async () => {
  await withPage(`${GALLERY}lost-ack.html#step-3`, async (page) => {
    await page.keyboard.press("Shift+F");
    await shows(page, "step-3-fixed");
    await page.getByRole("link", { name: "Details" }).click();
    await page.waitForFunction(() => scrollY > 0 && location.hash === "#step-3-fixed");
    await page.getByText("trace.yaml", { exact: true }).click();
    await page.keyboard.press("End");
    await page.waitForFunction(() => scrollY + innerHeight > document.documentElement.scrollHeight - 2);
    await page.reload();
    await shows(page, "step-3-fixed");
    for (const [wrong, words] of [["#step-99", /no step 99.*ends with step \d+/], ["#stop-3", /#stop-3, which names no step/]]) {
      await page.goto(`${GALLERY}lost-ack.html${wrong}`);
      await page.locator("#problem", { hasText: words }).waitFor();
      assert.equal(await page.locator(".run:visible").count(), 0);
      await screenshot(page, "page-wrong-step");
      await page.click("#problem a");
      await page.locator(".frame.current").waitFor();
    }
  });
});

/** Runs in the page. Returns what keeps a reader from reading the linked step. */
function unreadable(needsVerdict) {
  const problems = [];
  const item = document.querySelector(".run.current .steps [aria-current=true]");
  const verdict = document.querySelector(".frame.current .verdict");
  const isSeen = (element) => {
    const { left, top, width } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(left + width / 2, top + 6));
  };
  for (const part of [".number", ".action"]) if (!isSeen(item.querySelector(part))) problems.push(`${part} is hidden`);
  if (needsVerdict && !isSeen(verdict)) problems.push("the verdict is hidden");
  if (innerWidth - item.querySelector(".words").getBoundingClientRect().left < 150) problems.push("the text is too narrow");
  if (document.documentElement.scrollWidth > innerWidth) problems.push("the page is too wide");
  if (document.querySelector("#next").offsetHeight < (innerWidth <= 800 ? 44 : 32)) problems.push("the buttons are too small");
  return problems;
}

/** Runs in the page. Returns the visible texts with less than WCAG's contrast of 4.5, and whether the page is dark. */
function colours() {
  const channels = (colour) => colour.match(/[\d.]+/g).map(Number);
  const linear = (value) => (value <= 10 ? value / 3294 : ((value / 255 + 0.055) / 1.055) ** 2.4);
  const luminance = ([r, g, b]) => 0.2126 * linear(r) + 0.7152 * linear(g) + 0.0722 * linear(b) + 0.05;
  const behind = (element) => {
    const own = channels(getComputedStyle(element).backgroundColor);
    return (own[3] ?? 1) === 1 ? luminance(own) : behind(element.parentElement);
  };
  const hasText = (element) => [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
  const faint = [...document.querySelectorAll("main *")].filter((element) => {
    const pair = [luminance(channels(getComputedStyle(element).color)), behind(element)];
    return hasText(element) && element.checkVisibility({ visibilityProperty: true }) && Math.max(...pair) / Math.min(...pair) < 4.5;
  });
  return { faint: faint.map((element) => element.outerHTML), isDark: behind(document.body) < 0.1 };
}

// 200% zoom halves a window. The last two are a phone, and a phone at that zoom.
for (const [width, height] of [[640, 360], [960, 470], [390, 750], [195, 375]]) {
  test(`a linked step is readable at ${width}x${height}`, async () => {
    const links = ["lost-ack.html#step-12", "kip-320.html#step-16", "kip-320.html#step-16-fixed", "kafka-4545.html#step-13", "deleted-replica-elected.html#step-1"];
    await withPage(`${GALLERY}index.html`, async (page) => {
      for (const link of links) {
        await page.goto(GALLERY + link);
        await screenshot(page, `${width}-${link.replace(/\W+/g, "-")}`);
        assert.deepEqual(await page.evaluate(unreadable, width > 195), [], link);
        await page.keyboard.press("End");
        assert.deepEqual(await page.evaluate(unreadable, width > 800), [], `${link}, at the end`);
      }
    }, { viewport: { width, height } });
  });
}

for (const colorScheme of ["dark", "light"]) {
  test(`a linked step is readable in a ${colorScheme} theme`, async () => {
    const links = ["index.html", "finding-lost-ack.html", "kip-320.html#step-16-fixed", ...CASES.map(([name, step]) => `${name}.html#step-${step}`)];
    await withPage(`${GALLERY}index.html`, async (page) => {
      for (const link of links) {
        await page.goto(GALLERY + link);
        await screenshot(page, `${colorScheme}-${link.replace(/\W+/g, "-")}`);
        assert.deepEqual(await page.evaluate(colours), { faint: [], isDark: colorScheme === "dark" }, link);
      }
    }, { colorScheme });
  });
}

/** Runs in the page. Returns the labels that are invisible, overlap another label, or leave their picture. */
function misplacedLabels() {
  return [...document.querySelectorAll("svg")].flatMap((svg) => {
    const edge = svg.getBoundingClientRect();
    const labels = [...svg.querySelectorAll("text")];
    const boxes = labels.map((label) => label.getBoundingClientRect().toJSON());
    const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    const inside = (a) => a.width > 0 && a.left >= edge.left && a.right <= edge.right && a.bottom <= edge.bottom;
    const misplaced = (box) => !inside(box) || boxes.some((other) => overlap(box, other));
    return labels.filter((_, index) => misplaced(boxes[index])).map((label) => label.textContent);
  });
}

test("no labels overlap in the SVG pictures", async () => {
  await withPage(`${GALLERY}index.html`, async (page) => {
    await page.setContent(CASES.map(([name]) => show(name, "--format", "svg")).join(""));
    assert.deepEqual(await page.evaluate(misplacedLabels), []);
    await page.addStyleTag({ content: "text { font-size: 20px !important }" });
    assert.notDeepEqual(await page.evaluate(misplacedLabels), [], "the check detects oversized labels");
  });
});
