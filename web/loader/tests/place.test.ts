// Which embeds are the same one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checksum } from "../page/checksum";
import { leavePlace, pageOf, takePlace } from "../frame/place";

const SITE = "https://school.example";

function visit(path: string, isDeck = false): void {
  const document = { querySelector: () => (isDeck ? {} : null) };
  Object.assign(globalThis, { window: { document, location: { href: SITE + path } } });
}

test("a page is the same under each of its addresses", () => {
  const addresses = ["/a/", "/a.html", "/a/index.html", "/a#quiz", "/a?utm_source=mail", "/a?from=timeline#/"];
  for (const address of addresses) assert.equal(pageOf(SITE + address), pageOf(`${SITE}/a`), address);
  assert.equal(pageOf(`${SITE}/?a=1&b=2#/c?id=quiz`), pageOf(`${SITE}/index.html?b=2&a=1#/c`));
});

test("another path, query or route is another page", () => {
  const addresses = ["/a", "/b", "/a?id=1", "/a?id=2", "/a#/week-1", "/a#!/week-2"];
  assert.equal(new Set(addresses.map((address) => pageOf(SITE + address))).size, addresses.length);
});

test("equal elements get different places, and a free place is taken again", () => {
  visit("/week-1");
  const first = takePlace("quiz");
  assert.notEqual(takePlace("quiz"), first);
  leavePlace(first);
  assert.equal(takePlace("quiz"), first);
});

test("a deck of slides is one page", () => {
  visit("/talk", true);
  const place = takePlace("quiz");
  leavePlace(place);
  visit("/talk#/3", true);
  assert.equal(takePlace("quiz"), place);
});

test("a place never changes, because browsers have answers under it", () => {
  assert.equal(checksum("foobar"), (0xbf9cf968).toString(36));
  visit("/view.php?id=7");
  assert.equal(takePlace("quiz"), checksum(JSON.stringify([`["${SITE}","/view.php",[["id","7"]],"/"]`, "quiz", 0])));
});
