// Reads the gateway's `/health`; null if the gateway does not respond. It sends the same body with 200 and 503.
export type HealthStatus = "UP" | "DEGRADED" | "DOWN";

/** The status of the platform and of each service. */
export interface Health {
  status: HealthStatus;
  services: Record<string, { status: HealthStatus }>;
}

const TIMEOUT_MS = 10_000;

export async function readHealth(): Promise<Health | null> {
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), TIMEOUT_MS);
  try {
    const response = await fetch("/health", { headers: { Accept: "application/json" }, signal: controller.signal });
    const body: Partial<Health> = await response.json();
    return body.services ? (body as Health) : null;
  } catch {
    return null;
  } finally {
    clearTimeout(timer);
  }
}
