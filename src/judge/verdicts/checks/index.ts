import type { Check } from '../../extensions/check.ts';

/**
 * The checks of every run: experiments, upgrades and watches. To add one, write its file and list it here.
 */
export const commonChecks: readonly Check[] = [];
