import { finish, say } from "./harness.js";

for (const file of ["house", "basket", "live", "painter", "map", "seat-words", "page", "shared-feed", "queue"]) {
  say(`\n${file}`);
  await import(`./${file}.test.js`);
}
finish();
