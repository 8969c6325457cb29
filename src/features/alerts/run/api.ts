import type { TimeConverter } from '../../../model/cluster/wall-clock.ts';

/** The values of a series, one for each second in which it had data. */
export interface Series {
  metric: Record<string, string>;
  values: [seconds: number, value: string][];
}

export interface Prometheus {
  /** Of its HTTP API. */
  address: string;
  /** Pushed samples and the times of a series are on this clock. The times in requests are converted. */
  clock: TimeConverter;
  /**
   * Requests a resource of the API.
   * @throws EnvironmentError with Prometheus' own message
   */
  request<Data>(resource: string, parameters?: Record<string, string>): Promise<Data>;
  /** Evaluates an expression for each second since a time (ms). */
  query(expression: string, sinceMs: number): Promise<Series[]>;
}

declare module '../../../base/extension-types.ts' {
  interface AddedAbilities {
    prometheus: {
      /**
       * Starts a Prometheus that reads every node and evaluates the rules.
       * @param signal also aborts all later requests
       */
      start(signal: AbortSignal, clock?: TimeConverter): Promise<Prometheus>;
    };
  }
}
