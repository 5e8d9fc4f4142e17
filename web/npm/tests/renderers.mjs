// Renders Markdown with each plugin of an installed package.
import { join } from "node:path";
import { imported } from "./project.mjs";
import { load } from "./support.mjs";

/** A function for each plugin of the project in this folder. It takes Markdown and options, and gives HTML. */
export const renderersIn = async (place) => {
  const installed = join(place, "node_modules/fencelab");
  const { unified } = await imported("unified");
  const [MarkdownIt, remarkParse, remarkRehype, rehypeStringify] = await Promise.all(
    ["markdown-it", "remark-parse", "remark-rehype", "rehype-stringify"].map(
      async (name) => (await imported(name)).default,
    ),
  );
  const forMarkdownIt = (await load(installed, "markdown-it.js")).default;
  const forRemark = (await load(installed, "remark.js")).default;

  return {
    "markdown-it": (markdown, options) =>
      new MarkdownIt({ html: true }).use(forMarkdownIt, options).render(markdown, { relativePath: "post.md" }),
    remark: (markdown, options) => {
      const processor = unified().use(remarkParse).use(forRemark, options).use(remarkRehype).use(rehypeStringify);
      return String(processor.processSync({ value: markdown, path: "post.md" }));
    },
  };
};
