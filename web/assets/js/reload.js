// Reloads a page that shows the progress of a job.

const RELOAD_MS = 3000;

setTimeout(() => location.reload(), RELOAD_MS);
