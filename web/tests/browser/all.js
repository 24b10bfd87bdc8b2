import { finish, say } from "./harness.js";

for (const file of ["venue", "basket", "live", "painter", "map", "seat-format", "page", "catalogue-prices", "shared-feed", "queue", "door", "door-random"]) {
  say(`\n${file}`);
  await import(`./${file}.test.js`);
}
finish();
