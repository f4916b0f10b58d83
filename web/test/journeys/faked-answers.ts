// Holds what journeys answer themselves, by `route.fulfill`, to the contracts too.
import { isApi, violationsOf } from "../mock/contracts.mjs";

/** `target` is a page or a context. */
export function checkFakedAnswers(target, report) {
  const addRoute = target.route.bind(target);
  target.route = (url, handler, options) =>
    addRoute(url, (route, request) => handler(withCheck(route, report), request), options);
}

function withCheck(route, report) {
  const fulfill = route.fulfill.bind(route);
  route.fulfill = async (answer = {}) => {
    const path = new URL(route.request().url()).pathname;
    if (isApi(path)) {
      for (const violation of violationsOf({ method: route.request().method(), path, ...(await read(answer)) })) {
        report(violation);
      }
    }
    return fulfill(answer);
  };
  return route;
}

/** What Playwright sends for the options of `fulfill`. */
async function read({ response, status, headers, contentType, json, body }) {
  const inHeaders = new Headers(headers ?? response?.headers()).get("Content-Type") ?? undefined;
  return {
    status: status ?? response?.status() ?? 200,
    contentType: contentType ?? (json === undefined ? inHeaders : "application/json"),
    body: json === undefined ? String(body ?? (await response?.text()) ?? "") : JSON.stringify(json),
  };
}
