// What people type who have never heard of fencing, and the page that has to come first.
import { type APIRequestContext, expect } from "@playwright/test";
import { type Entry, Index } from "../loader/search/search-rank";
import { test } from "./fixtures";
import { LANGS, resize } from "./lesson";

const QUERIES = {
  zh: {
    "questions/unlock/": ["tryLock", "误删", "把别人的锁删了怎么办", "可重入锁", "IllegalMonitorStateException"],
    "questions/watchdog/": ["锁超时了业务没跑完", "锁续命", "看门", "redisson自动续约"],
    "questions/crashed/": ["TTL -1", "服务挂了锁没释放", "死锁", "setnx"],
    "questions/oversell/": ["秒杀", "超卖", "库存扣成负数了"],
    "questions/failover/": ["Sentinel", "Redis Cluster", "红锁", "redis主节点挂了锁丢了", "哨兵"],
    "questions/cron/": ["定时任务", "多台机器定时任务跑了两遍", "xxl-job"],
    "questions/leaders/": ["Campaign", "脑裂", "k8s选主"],
    "questions/commit/": ["事务还没提交锁就释放了"],
    "questions/version/": ["有乐观锁还要分布式锁吗", "ＣＡＳ"],
    "glossary/": ["乐观锁", "水位"],
    "questions/clocks/": ["雪花算法", "时钟回拨"],
    "questions/zookeeper/": ["zk", "分布式锁", "临时顺序节点", "zk和redis锁的区别", "羊群效应"],
    "questions/payment/": ["用户被重复扣费"],
    "questions/queue/": ["mq消息重复消费", "CommitFailedException"],
    "questions/never-expires/": ["liquibase启动卡住", "Waiting for changelog lock"],
    "questions/interview/": ["面试", "分布式锁八股文"],
    "field/postgresql/": ["pg"],
    "field/mysql/": ["mysql实现分布式锁"],
    "lab/": ["演练场"],
    "lab/sql/": ["NOWAIT", "悲观锁"],
    "questions/job-table/": ["SKIP LOCKED", "重复领取", "任务表"],
    "../en/manual/install/": ["安装", "如何安装Fencelab"],
    "../en/manual/embedding/": ["嵌入", "把图嵌入我的博客"],
    "../en/manual/homework/": ["批改学生作业"],
    "../en/manual/browsers/": ["支持哪些浏览器"],
  },
  en: {
    "questions/unlock/": ["tryLock", "I deleted another client's lock", "reentrant"],
    "questions/watchdog/": ["my lock timed out before the job finished", "watchd", "extend TTL", "GC pause"],
    "questions/crashed/": ["TTL -1", "the process died and the lock is never released"],
    "questions/oversell/": ["inventory went negative"],
    "questions/failover/": [
      "Sentinel",
      "Redis Cluster",
      "is redlock safe?",
      "redis master goes down and the lock is lost",
    ],
    "questions/cron/": ["cron", "why does my cronjob run more than once"],
    "questions/leaders/": ["Campaign", "split brain", "k8s leader election"],
    "questions/commit/": ["lock released before the txn commits"],
    "questions/version/": ["optimistic locking"],
    "questions/clocks/": ["snowflake id", "ntp drift"],
    "questions/zookeeper/": ["zk", "ephemeral sequential node", "redis vs zk"],
    "questions/payment/": ["customer was charged twice"],
    "questions/queue/": [
      "sqs message processed twice",
      "Commit cannot be completed since the group has already rebalanced",
      "consumer is not part of an active group",
    ],
    "questions/never-expires/": ["my lock never expires", "Could not acquire change log lock"],
    "field/postgresql/": ["postgres"],
    "glossary/": ["what is a fencing token", "lease", "OCC"],
    "lab/": ["playground"],
    "lab/sql/": ["NOWAIT", "pessimistic"],
    "questions/job-table/": ["SKIP LOCKED", "two workers claimed the same job", "reaper"],
    "../en/manual/install/": ["install", "how do I install fencelab"],
    "../en/manual/embedding/": ["embed a figure in my blog"],
    "../en/manual/homework/": ["mark my students' homework"],
    "../en/manual/browsers/": ["which browsers are supported"],
  },
};

// The course's own accident, which any of these pages tells.
const ACCIDENT_PAGES = ["", "01-two-executors/", "02-timeline/"];
const ACCIDENT = {
  zh: ["旧数据覆盖了新数据", "新值被老值冲掉了", "数据被覆盖"],
  en: [
    "old data overwrote new data",
    "newer data got overwritten with stale data",
    "outdated worker clobbered fresh results",
  ],
};

// The manual has headings with nearly these words.
const ABOUT_SUBJECT = {
  zh: ["令牌从哪来", "存储拒绝写入", "栅栏令牌"],
  en: ["where do tokens come from", "lock service fails", "stale write"],
};

async function entriesAt(request: APIRequestContext, folder: string): Promise<Entry[]> {
  const answer = await request.get(`/${folder}/search.json`);
  return (await answer.json()) as Entry[];
}

async function indexOf(request: APIRequestContext, lang: string): Promise<Index> {
  const index = new Index();
  index.add(await entriesAt(request, `${lang}/search`));
  index.add(await entriesAt(request, "en/manual"));
  return index;
}

for (const lang of LANGS) {
  test(`${lang}: a learner's questions find the course first`, async ({ request }) => {
    const index = await indexOf(request, lang);
    const firstPage = (query: string): string | undefined => index.find(query)[0]?.path.split("#")[0];
    for (const query of ACCIDENT[lang]) expect.soft(ACCIDENT_PAGES, query).toContain(firstPage(query));
    for (const query of ABOUT_SUBJECT[lang]) expect.soft(firstPage(query), query).not.toContain("manual/");
  });

  test(`${lang}: words, slang and sentences find their page first`, async ({ request }) => {
    const index = await indexOf(request, lang);
    const wanted = Object.entries(QUERIES[lang]).flatMap(([path, all]) => all.map((query) => ({ query, path })));
    expect(wanted.map(({ query }) => ({ query, path: index.find(query)[0]?.path.split("#")[0] }))).toEqual(wanted);
    expect(index.find("Redisson")).not.toEqual([]);
    for (const query of [" ", "(.*[", "banana smoothie", "香蕉奶昔"]) expect(index.find(query), query).toEqual([]);
  });

  test(`${lang}: each term of the glossary finds the section that explains it among the first three`, async ({
    request,
  }) => {
    const entries = await entriesAt(request, `${lang}/search`);
    const index = await indexOf(request, lang);
    const terms = entries.filter(({ path }) => path.startsWith("glossary/#")).map(({ title }) => title);
    expect(terms).toEqual(expect.arrayContaining(lang === "zh" ? ["看门狗", "续期"] : ["watchdog", "renewal"]));
    for (const term of terms) {
      const section = index
        .find(term)
        .slice(0, 3)
        .find(({ explains }) => explains?.includes(term));
      expect.soft(section?.text.toLowerCase(), term).toContain(term.replace(/e$/, ""));
    }
    const found = index.find(lang === "zh" ? "看门狗" : "watchdog").map(({ path }) => path);
    expect(found.slice(0, 3)).toEqual([
      "glossary/#watchdog",
      "01-two-executors/#watchdog",
      expect.stringContaining("questions/watchdog/"),
    ]);
  });
}

test("a result shows the sentence that answers, also for a synonym", { tag: "@journey" }, async ({ page }) => {
  await page.goto("/zh/search/?q=锁续命");
  await expect(page.locator(".found p").first()).toHaveText(/^[^。]*续期/);
});

for (const lang of LANGS) {
  test(`${lang}: the header leads to the search, and is one row on a small phone`, async ({ page }) => {
    const link = page.locator("header").getByRole("link", { name: lang === "zh" ? "搜索" : "Search" });
    for (const path of ["02-timeline/", "glossary/"]) {
      await page.goto(`/${lang}/${path}`);
      for (const width of [390, 360, 320]) {
        await resize(page, width, 640);
        await expect(link).toBeInViewport({ ratio: 1 });
        expect((await page.locator("header.site").boundingBox())?.height, `${path} at ${width}`).toBeLessThan(70);
      }
    }
    await link.press("Enter");
    await expect(page.getByRole("searchbox")).toBeFocused();
    await page.keyboard.type("tryLock");
    await expect(page.locator(".found a").first()).toHaveAttribute("href", "../questions/unlock/");
  });
}

test("the questions' page searches, and loads the index only then", async ({ page }) => {
  const requested: string[] = [];
  page.on("request", (request) => requested.push(request.url()));
  await page.goto("/en/questions/");
  const field = page.getByRole("searchbox");
  await expect(field).not.toBeFocused();
  expect(requested.filter((address) => address.endsWith("search.json"))).toEqual([]);

  await field.fill("SKIP LOCKED");
  await page.locator(".found a").first().click();
  await expect(page).toHaveURL(/\/en\/questions\/job-table\//);
  await page.goBack();
  await expect(field).toHaveValue("SKIP LOCKED");
});

test("when an index doesn't come, the search says so, and tries again", async ({ page }) => {
  let broken = ["/en/search/search.json", "/en/manual/search.json"];
  await page.route("**/search.json", (route) => {
    const { pathname } = new URL(route.request().url());
    return broken.includes(pathname) ? route.fulfill({ status: 503 }) : route.continue();
  });
  const status = page.getByRole("status");
  const retry = page.getByRole("button", { name: "Try again" });
  await page.goto("/en/search/?q=watchdog");
  await expect(status).toHaveText("The search index couldn't be loaded.");

  broken = ["/en/manual/search.json"];
  await retry.press("Enter");
  await expect(status).toContainText("only the course was searched");
  await expect(status).toBeFocused();
  await expect(page.locator(".found a").first()).toHaveAttribute("href", "../glossary/#watchdog");

  // Typing is enough.
  broken = [];
  await page.getByRole("searchbox").fill("install");
  await expect(page.locator(".found a").first()).toHaveAttribute("href", /manual\/install\//);
  await expect(retry).toBeHidden();
});

test("when the search's script doesn't come, the page says so, and tries again", async ({ page }) => {
  let isBroken = true;
  await page.route("**/assets/search-*.js", (route) => (isBroken ? route.abort() : route.continue()));
  await page.goto("/en/search/?q=watchdog");
  await expect(page.getByRole("status")).toContainText("couldn't be loaded");

  isBroken = false;
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(page.locator(".found a").first()).toBeVisible();
});
