// The npm package as a browser gets it, at an address of its own.
import type { Page } from "@playwright/test";
import { readFileSync } from "node:fs";

const PACKAGE = new URL("../../target/npm/fencelab/", import.meta.url);

export async function openPackage(page: Page): Promise<void> {
  await page.route("**/package/*", (route) => {
    const name = new URL(route.request().url()).pathname.split("/").pop() ?? "";
    if (name === "") return route.fulfill({ contentType: "text/html", body: "<!doctype html>" });
    const contentType = name.endsWith(".wasm") ? "application/wasm" : "text/javascript";
    return route.fulfill({ contentType, body: readFileSync(new URL(name, PACKAGE)) });
  });
  await page.goto("/package/");
}
