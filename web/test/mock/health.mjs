// The gateway's `/health`. Tests set `data.health = { media: "DOWN" }`; all other services are up.
const ESSENTIAL = ["user", "proposal", "voting"];

export function healthOf(changes = {}) {
  const statusOf = (name) => changes[name] ?? "UP";
  const names = [...ESSENTIAL, "notification", "media"];
  const isDown = ESSENTIAL.some((name) => statusOf(name) === "DOWN");
  return {
    status: isDown ? "DOWN" : names.every((name) => statusOf(name) === "UP") ? "UP" : "DEGRADED",
    services: Object.fromEntries(
      names.map((name) => [
        `${name}-service`,
        { status: statusOf(name), ready: { UP: 2, DEGRADED: 1, DOWN: 0 }[statusOf(name)], instances: 2 },
      ]),
    ),
  };
}
