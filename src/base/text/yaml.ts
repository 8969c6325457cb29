import { deferPackage } from '../defer.ts';

export const yaml = deferPackage<typeof import('yaml')>('yaml');
