/** Saves the states of a file's tests after each test. Vitest's JSON report is lost after Ctrl-C. */
import { writeFileSync } from 'node:fs';
import type { Reporter, TestCase, TestModule, TestState } from 'vitest/node';

export const reportVariable = 'KAFKA_CHAOS_TEST_REPORT';

export interface ReportedTest {
  name: string;
  state: TestState;
}

export default class StateReporter implements Reporter {
  onTestCaseResult(test: TestCase): void {
    saveStates(test.module);
  }

  onTestModuleEnd(module: TestModule): void {
    saveStates(module);
  }
}

function saveStates({ children }: TestModule): void {
  const tests = Array.from(
    children.allTests(),
    (test): ReportedTest => ({ name: test.fullName, state: test.result().state }),
  );
  writeFileSync(process.env[reportVariable]!, JSON.stringify(tests));
}
