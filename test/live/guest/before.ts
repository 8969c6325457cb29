/** Before the tests: installs the package, and writes the disks of the guests. */
import installPackage from '../engines/stand-ins/install-package.ts';
import { writeImageDisk, writePackageDisk } from './machine/data-disks.ts';
import { provideSystem } from './machine/system-disk.ts';

export default async function before(): Promise<void> {
  await provideSystem();
  await writeImageDisk();
  await installPackage();
  await writePackageDisk();
}
