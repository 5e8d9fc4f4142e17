// What the element and the Markdown plugins both know about the element's attributes.

// The attributes that the module reads.
export const OPTIONS = ["handle", "store", "accepts", "say", "ask", "names", "fix", "fixed", "editable", "machines"];

// As in `embed.js`: zh-CN, zh-Hans, ZH and zh_TW are Chinese.
export function isChineseTag(tag: string): boolean {
  return /^\s*zh(?![a-z])/i.test(tag);
}
