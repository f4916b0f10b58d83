import type { Schemas } from "../../../api/types";

export type Format = Schemas["Webhook"]["format"];

/** Guesses a webhook's format from its URL. Discord URLs ending in `/slack` or `/github` expect other formats. */
export function proposedFormat(url: string): Format {
  if (/^https:\/\/(\w+\.)?discord(app)?\.com\/api\/(v\d+\/)?webhooks\/\d+\/[\w-]+\/?(\?|$)/i.test(url.trim())) {
    return "DISCORD";
  }
  return /^https:\/\/hooks\.slack(-gov)?\.com\/services\//i.test(url.trim()) ? "SLACK" : "JSON";
}
