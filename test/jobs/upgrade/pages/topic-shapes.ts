export type Shape = [replicas: number, minIsr: number];

/** Topics that cannot be written while a broker restarts, before and after the advice of upgrade.md. */
export const advisedShapes: { fragile: Shape; advised: Shape }[] = [
  { fragile: [1, 1], advised: [3, 1] },
  { fragile: [2, 2], advised: [3, 2] },
  { fragile: [2, 3], advised: [3, 2] },
  { fragile: [3, 3], advised: [3, 2] },
];
