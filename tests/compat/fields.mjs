// Lists the fields of a result without their values: `run.events[]<granted>.grant.token: string`.

export function fields(value, path = "") {
  if (value === null || value === undefined) return [];
  if (Array.isArray(value)) return value.flatMap((item) => fields(item, `${path}[]`));
  if (typeof value !== "object") return [`${path}: ${typeof value}`];
  const tag = value.kind ?? value.code;
  const own = typeof tag === "string" ? `${path}<${tag}>` : path;
  return Object.entries(value).flatMap(([key, inner]) => fields(inner, own ? `${own}.${key}` : key));
}

/** Lists the keys of each kind of object in a result, in their order: `run.events[]<granted>.grant: token expiresAt`. */
export function orders(value) {
  return [...new Set(objects(value, "").map(({ path, keys }) => `${path}: ${keys.join(" ")}`))];
}

/** The frozen orders that a result doesn't keep. It may have further keys, anywhere. */
export function brokenOrders(value, frozen) {
  const found = objects(value, "");
  return frozen.filter((order) => !keepsOrder(found, order));
}

function keepsOrder(found, order) {
  const [path, list] = order.split(": ");
  const frozen = list.split(" ");
  const keyLists = found.filter((object) => object.path === path).map(({ keys }) => keys);
  // Objects in one place differ in their optional keys, so one of them has to have them all.
  const isThere = keyLists.some((keys) => frozen.every((key) => keys.includes(key)));
  return isThere && keyLists.every((keys) => shared(keys, frozen) === shared(frozen, keys));
}

/** The keys that are also among the others, in their own order. */
function shared(keys, others) {
  return keys.filter((key) => others.includes(key)).join(" ");
}

function objects(value, path) {
  if (value === null || typeof value !== "object") return [];
  if (Array.isArray(value)) return value.flatMap((item) => objects(item, `${path}[]`));
  const tag = value.kind ?? value.code;
  const own = typeof tag === "string" ? `${path}<${tag}>` : path;
  const keys = Object.keys(value);
  const inner = keys.flatMap((key) => objects(value[key], own ? `${own}.${key}` : key));
  return keys.length > 0 ? [{ path: own, keys }, ...inner] : [];
}
