import type { EventFields } from '../../model/history/validate.ts';

type AlertEventBody =
  /** What happened to an alert rule during the run, as Prometheus evaluated it. */
  | {
      kind: 'alert';
      alert: string;
      severity?: string;
      /** How long the condition must be true before the alert fires. */
      forMs: number;
      /** If the condition describes a change: how long a single change keeps it true. */
      windowMs?: number;
      /** When the condition was true, and when the alert began to fire. */
      active: { fromNs: number; toNs: number; firingNs: number | null }[];
      /** Series that the rule needs and that do not exist. */
      missing: string[];
      /** Prometheus could not evaluate the rule. */
      error?: string;
    }
  /** A metric as Prometheus saw it: its value after each change, null while it had no data. */
  | { kind: 'metric'; name: string; values: { atNs: number; value: number | null }[] };

declare module '../../base/extension-types.ts' {
  interface AddedEvents {
    alerts: AlertEventBody;
  }
}

export const events: EventFields<AlertEventBody> = {
  alert: { alert: 'string', forMs: 'number', active: 'array', missing: 'array' },
  metric: { name: 'string', values: 'array' },
};
