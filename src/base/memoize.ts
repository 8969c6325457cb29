/** Together, these limit the memory of a process that runs for days. */
const maxTexts = 10_000;
const maxLength = 500;

/** Remembers the results of a pure function that gets the same short texts again and again. */
export function memoize<T>(compute: (text: string) => T): (text: string) => T {
  const results = new Map<string, T>();
  return (text) => {
    if (text.length > maxLength) return compute(text);
    if (results.has(text)) return results.get(text) as T;
    if (results.size >= maxTexts) results.clear();
    const result = compute(text);
    // A slice would keep the whole string in memory from which it was cut.
    results.set(structuredClone(text), result);
    return result;
  };
}

/** Remembers the result of a pure function for each object. The object must not change. */
export function memoizeByObject<Key extends object, T>(compute: (key: Key) => T): (key: Key) => T {
  const results = new WeakMap<Key, T>();
  return (key) => results.getOrInsertComputed(key, compute);
}

/** Computes a value when it is first needed. */
export function once<T>(compute: () => T): () => T {
  let result: { value: T } | undefined;
  return () => {
    result ??= { value: compute() };
    return result.value;
  };
}
