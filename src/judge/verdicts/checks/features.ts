import { type Check, runChecks } from '../../extensions/check.ts';
import { listFeatureChecks } from '../../extensions/job.ts';

/** A job lists these where it wants the checks of the features. */
export const safetyOfFeatures: Check = {
  id: 'features-safe',
  title: 'The features kept their guarantees',
  judge: (run) => runChecks(listFeatureChecks('safety'), run),
};

/** @param otherwise for a run in which no feature measures the speed of the cluster */
export const checkPerformance = (otherwise: Check): Check => ({
  ...otherwise,
  judge(run) {
    const ofFeatures = runChecks(listFeatureChecks('performance'), run);
    return ofFeatures.length > 0 ? ofFeatures : runChecks([otherwise], run);
  },
});
