import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import { runMaven } from '../../../../src/drivers/docker/images/maven.ts';
import type { Language } from './language.ts';

export const java: Language = {
  extension: 'java',
  needs: [
    { program: 'javac', package: 'default-jdk-headless' },
    { program: 'mvn', package: 'maven' },
  ],
  async build(cwd, name, version, others) {
    // Spring Boot brings its own logger.
    const logger = name.includes('spring') ? [] : ['org.slf4j:slf4j-simple:1.7.36'];
    writeFileSync(join(cwd, 'pom.xml'), formatPom([`${name}:${version}`, ...logger, ...others]));
    await runMaven(['dependency:copy-dependencies', '-DoutputDirectory=lib'], cwd);
    await runCommand('javac', ['-cp', 'lib/*', '-d', 'classes', 'billing.java', 'settings.java'], { cwd });
  },
  getCommand: (folder) => [
    // The optimizing compiler would take processor time from the brokers.
    ...['java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xms64m', '-Xmx256m'],
    ...['-cp', `${folder}/classes:${folder}/lib/*`, 'billing.Billing'],
  ],
};

/** @param artifacts each as group:name:version */
function formatPom(artifacts: readonly string[]): string {
  const identify = (artifact: string): string =>
    artifact.replace(
      /(.+):(.+):(.+)/,
      '<groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version>',
    );
  const dependencies = artifacts.map((each) => `<dependency>${identify(each)}</dependency>`);
  return `<project>
    <modelVersion>4.0.0</modelVersion>${identify('example:billing:1')}
    <dependencies>${dependencies.join('')}</dependencies>
  </project>`;
}
