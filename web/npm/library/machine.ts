// What the three classes have in common: they print their state, and work with `using`.
import { toJSON } from "../package/json.js";

interface Machine {
  readonly state: object;
  free(): void;
}

type Inspect = (value: unknown, options: object) => string;

/** Completes a class. `name` is given because bundlers shorten the names of classes. */
export function machineClass<Class extends { prototype: Machine }>(name: string, Class: Class): Class {
  const addMethod = (key: PropertyKey, value: unknown) =>
    Object.defineProperty(Class.prototype, key, { value, writable: true, configurable: true });

  // Node's `console.log` calls this method. It must not throw, or printing a freed object would hide another error.
  addMethod(
    Symbol.for("nodejs.util.inspect.custom"),
    function (this: Machine, _: number, options: object, inspect: Inspect) {
      try {
        return `${name} ${inspect(this.state, options)}`;
      } catch (error) {
        return `${name} <${(error as Error).message}>`;
      }
    },
  );
  addMethod("toJSON", function (this: Machine): unknown {
    // This class's own getter checks `this`, as every other method does.
    return JSON.parse(toJSON(Reflect.get(Class.prototype, "state", this)));
  });
  if (Symbol.dispose) addMethod(Symbol.dispose, Class.prototype.free);
  return Object.defineProperty(Class, "name", { value: name });
}
