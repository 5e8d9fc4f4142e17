// What <fencelab-quiz> says by itself. The module has all other sentences.

const WORDS = {
  zh: {
    cannotLoad: "这个测验无法运行。它需要WebAssembly；如果页面有内容安全策略，要允许`'wasm-unsafe-eval'`。",
    stopped: "这个测验出错停止了。刷新页面可以重新开始。",
    hasTags:
      '`<fencelab-quiz>`里有HTML标签，测验的文字已经被改动了。在HTML里，请把文字放进`<script type="text/markdown">`；在Markdown里，请改用`fencelab-quiz`代码块。',
    badState: "这不是测验给出的state，已忽略。",
  },
  en: {
    cannotLoad:
      "This quiz can't run. It needs WebAssembly; a page's content security policy has to allow `'wasm-unsafe-eval'`.",
    stopped: "This quiz has stopped after an error. Reload the page to start again.",
    hasTags:
      'There are HTML tags inside `<fencelab-quiz>`, so its text is no longer as you wrote it. In HTML, put the text into `<script type="text/markdown">`. In Markdown, write a `fencelab-quiz` code block instead.',
    badState: "This isn't a state that a quiz has given you, so it's ignored.",
  },
};

export const wordsIn = (isChinese: boolean): typeof WORDS.en => (isChinese ? WORDS.zh : WORDS.en);
