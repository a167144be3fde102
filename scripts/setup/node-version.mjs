/*
 * Warns if this is not the Node that the project brings (the node-* packages). If that download failed, npm silently
 * uses any other Node. Any Node can run this file.
 */
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
if (major < 22 || (major === 22 && minor < 12)) {
  console.error(
    `Swarmbox needs Node 22.12 or newer, and ${process.execPath} is ${process.versions.node}. ` +
      `Run the command through npm: "npm ci" (without --omit=optional) brings its own.`,
  );
  process.exit(1);
}
