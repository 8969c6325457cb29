/** A history stores only what has changed between two polls, so that it stays small for a large cluster. */

export interface Changes<Value> {
  set: [name: string, value: Value][];
  removed: string[];
}

/** @returns a function that takes the whole state, and returns how it differs from the one before */
export function trackChanges<Value>(): (state: Iterable<readonly [string, Value]>) => Changes<Value> {
  let before = new Map<string, string>();
  return (state) => {
    const now = new Map<string, string>();
    const set: Changes<Value>['set'] = [];
    for (const [name, value] of state) {
      now.set(name, JSON.stringify(value));
      if (now.get(name) !== before.get(name)) set.push([name, value]);
    }
    const removed = [...before.keys().filter((name) => !now.has(name))];
    before = now;
    return { set, removed };
  };
}

export function applyChanges<Value>(state: Map<string, Value>, { set, removed }: Changes<Value>): void {
  for (const name of removed) state.delete(name);
  for (const [name, value] of set) state.set(name, value);
}
