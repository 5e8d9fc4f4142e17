// Lists the fields of a result without their values: `run.events[]<granted>.grant.token: string`.

export function fields(value, path = "") {
  if (value === null || value === undefined) return [];
  if (Array.isArray(value)) return value.flatMap((item) => fields(item, `${path}[]`));
  if (typeof value !== "object") return [`${path}: ${typeof value}`];
  const tag = value.kind ?? value.code;
  const own = typeof tag === "string" ? `${path}<${tag}>` : path;
  return Object.entries(value).flatMap(([key, inner]) => fields(inner, own ? `${own}.${key}` : key));
}
