/** Defects of the upgrade code, each of which replaces one text in one file. */
export const upgradeMutants = [
  {
    mutant: 'a restart without waiting for the ISR',
    file: 'src/jobs/upgrade/run/rolling-restart.ts',
    // Without waiting for the node either, because it may be in sync before the next check.
    text: 'await cluster.replacement.exchange(node, change);',
    instead:
      "await cluster.replacement.exchange(node, change); context.recordAction({ ...action, node: node.name, detail: '' }); return;",
    mode: 'kraft-combined',
    checks: { 'replicas-in-sync': false },
  },
  {
    mutant: 'a skipped broker',
    file: 'src/jobs/upgrade/run/rolling-restart.ts',
    text: 'for (const node of order) {',
    instead: 'for (const node of order.slice(1)) {',
    mode: 'kraft-combined',
    checks: { versions: false },
  },
  {
    mutant: 'features upgraded too early',
    // Not in the plan, because the verdict compares the executed steps with that plan.
    file: 'src/jobs/upgrade/rehearsal/rehearsal-method.ts',
    text: '...steps.slice(preparation.length)',
    instead: "{ do: 'finalize' }, ...steps.slice(preparation.length)",
    mode: 'kraft',
    checks: { steps: false, versions: true, features: true },
  },
];
