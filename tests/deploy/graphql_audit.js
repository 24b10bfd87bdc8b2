// Prints the results of graphql-http's audit of the server at the given URL, as JSON.
require("graphql-http").auditServer({ url: process.argv[2] }).then((results) => {
  console.log(JSON.stringify(results.map(({ name, status, reason }) => ({ name, status, reason }))));
});
