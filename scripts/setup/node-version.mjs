/* npm only warns about `engines`. Any Node can run this file. */
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`Swarmbox needs Node 26 or newer, and ${process.execPath} is ${process.versions.node}.`);
  process.exit(2);
}
