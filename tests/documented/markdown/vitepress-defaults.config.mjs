// .vitepress/config.mjs
import fencelab from "fencelab/markdown-it";

export default { markdown: { config: (md) => md.use(fencelab) } };
