// Puts the reader's numbers into the program of a case, and finds them in a text again.

// What stands for each `{name}`. `accepts` is the check that the reader chose for a store that has none.
export type Values = Record<string, string>;

export const UNCHECKED = "accepts any";

// The program with these values, as `web/site/src/content/cases.rs` writes it.
export function filled(template: string, values: Values): string {
  const value = (_: string, name: string, more?: string): string =>
    more ? String(Math.round((Number(values[name]) + Number(more)) * 1000) / 1000) : (values[name] ?? "");
  return template.replace(/\{(\w+)(?:\+([\d.]+)s)?\}/g, value).replace(UNCHECKED, () => values["accepts"] ?? UNCHECKED);
}

// The values in a text that differs from the template in nothing else.
export function valuesIn(text: string, template: string): Values | undefined {
  const seen = new Set<string>();
  const pattern = template.replace(/\{(\w+)(\+[\d.]+s)?\}|[$()*+.?[\\\]^|]/g, (found, name?: string, more?: string) => {
    if (!name) return `\\${found}`;
    if (more) return "[\\d.]+";
    if (seen.has(name)) return `\\k<${name}>`;
    seen.add(name);
    return `(?<${name}>[\\d.]+)`;
  });
  const found = new RegExp(`^${pattern.replace(UNCHECKED, "(?<accepts>accepts .+?)")}$`).exec(text);
  return found && filled(template, { ...found.groups }) === text ? { ...found.groups } : undefined;
}
