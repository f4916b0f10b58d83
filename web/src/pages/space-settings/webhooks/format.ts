import type { Schemas } from "../../../api/types";

export type Format = Schemas["Webhook"]["format"];

/** Guesses the format from the URL. Discord URLs that end in `/slack` or `/github` expect other formats. */
export function proposedFormat(url: string): Format {
  if (/^https:\/\/(\w+\.)?discord(app)?\.com\/api\/(v\d+\/)?webhooks\/\d+\/[\w-]+\/?(\?|$)/i.test(url.trim())) {
    return "DISCORD";
  }
  return /^https:\/\/hooks\.slack(-gov)?\.com\/services\//i.test(url.trim()) ? "SLACK" : "JSON";
}
