import { expect, test, vi } from 'vitest';
import { defer, deferClass } from '../../src/base/defer.ts';

test('a deferred object is created once, when it is first read', () => {
  const create = vi.fn(() => ({ answer: 42 }));
  const deferred = defer(create);
  expect(create).not.toHaveBeenCalled();
  expect([deferred.answer, deferred.answer]).toEqual([42, 42]);
  expect(create).toHaveBeenCalledOnce();
});

test('a class can extend a deferred class, and use its private fields and its methods', () => {
  class Named {
    readonly #name: string;
    constructor(name: string) {
      this.#name = name;
    }
    greet(): string {
      return `hello ${this.#name}`;
    }
  }
  const getClass = vi.fn(() => Named);
  class Loud extends deferClass(getClass) {
    override greet(): string {
      return super.greet().toUpperCase();
    }
  }
  expect(getClass).not.toHaveBeenCalled();
  expect(new Loud('kafka').greet()).toBe('HELLO KAFKA');
  expect(new Loud('kafka')).toBeInstanceOf(Named);
});
