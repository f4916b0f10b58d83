// A stand-in for the platform: serves the built site and answers like the API, from data in memory.
// `npm start` runs it with a fresh build at each reload. Journeys start one each.
// Every answer of the API is compared with the contracts.

import { readdir, readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join, normalize } from "node:path";
import { fileURLToPath } from "node:url";
import { checkResponse, findRoute, isApi, parseRoute, violationsOf } from "./contracts.mjs";
import { createData } from "./data.mjs";
import { COMMON_HEADERS, headersOfFile, UPLOAD_HEADERS } from "./headers.mjs";
import { healthOf } from "./health.mjs";
import { allowSafe } from "./safe-app.mjs";

const here = fileURLToPath(new URL(".", import.meta.url));
const DIST = join(here, "../../dist");
/** The page of the OpenID Connect provider. */
export const PROVIDER = "/example-provider";
const TYPES = {
  ".css": "text/css",
  ".html": "text/html",
  ".js": "text/javascript",
  ".json": "application/json",
  ".map": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain",
  ".woff2": "font/woff2",
  ".webmanifest": "application/manifest+json",
};
const DOWNLOAD_TYPES = {
  ".csv": "text/csv; charset=utf-8",
  ".pdf": "application/pdf",
  ".xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
  ".zip": "application/zip",
};

/** What a handler throws to answer with an error: `throw new Refusal(409, "space-closed")`. */
export class ApiError extends Error {
  constructor(status, code, more = {}) {
    super(code);
    this.answer = { type: `urn:rechain-dao:problem:${code}`, title: code, status, detail: code, code, ...more };
  }
}

/** What a handler returns to answer with a file. */
export class Download {
  constructor(name, content) {
    Object.assign(this, { name, content });
  }
}

/** What a handler returns to answer with an uploaded file. */
export class Picture {
  constructor(file) {
    this.file = file;
  }
}

/** What a handler returns for a status other than 200 and 204. */
class Reply {
  constructor(status, body) {
    Object.assign(this, { status, body });
  }
}

export const created = (body) => new Reply(201, body);
export const accepted = (body) => new Reply(202, body);

/**
 * Starts a platform of its own on a free port. `beforePage` runs before each page is served. Answers that break their
 * contract are sent all the same; they are listed in `violations` and passed to `onViolation`.
 */
export async function startMock({ port = 0, site = DIST, beforePage = () => {}, onViolation = console.error } = {}) {
  const data = createData();
  const routes = await allRoutes(data);
  const violations = [];
  const report = (violation) => {
    if (!violations.includes(violation)) {
      violations.push(violation);
      onViolation(`Contract violation: ${violation}`);
    }
  };
  const server = createServer(async (request, response) => {
    const url = new URL(request.url, "http://localhost");
    response.setHeaders(new Headers(COMMON_HEADERS));
    if (data.safeOrigin) {
      allowSafe(data.safeOrigin, request, response);
    }
    try {
      if (isApi(url.pathname)) {
        checkResponse(request.method, url.pathname, response, report);
        await answer(routes, data, request, url, response, report);
      } else if (url.pathname.startsWith("/log/")) {
        const body = data.log.at(url.pathname);
        response.writeHead(body === null ? 404 : 200).end(body);
      } else if (url.pathname === "/health") {
        const health = healthOf(data.health);
        send(response, health.status === "DOWN" ? 503 : 200, health);
      } else if (url.pathname === PROVIDER) {
        // The provider knows Mei, and asks nothing.
        response.writeHead(303, { Location: `${address()}/signing-in#code=mei&state=1` }).end();
      } else {
        await serve(site, url.pathname, request, response, beforePage);
      }
    } catch (cause) {
      // A page that is closed while it sends a body gets no answer.
      if (request.errored === null) {
        report(`${request.method} ${url.pathname} 500: the mock failed with ${cause}`);
        const { answer: problem } = new ApiError(500, "internal-error", { detail: String(cause) });
        send(response, 500, problem, "application/problem+json");
        console.error(cause);
      }
    }
  });
  const address = () => `http://localhost:${server.address().port}`;
  await new Promise((done) => server.listen(port, "127.0.0.1", done));
  return {
    data,
    routes,
    violations,
    report,
    url: address(),
    stop: () => {
      server.closeAllConnections();
      return new Promise((done) => server.close(done));
    },
  };
}

/** Each file in routes/ gives some: `export default (data) => ({ "GET /api/v1/spaces": ({ query }) => … })`. */
async function allRoutes(data) {
  const files = (await readdir(join(here, "routes"))).filter((file) => file.endsWith(".mjs"));
  const tables = await Promise.all(files.map((file) => import(new URL(`routes/${file}`, import.meta.url).href)));
  return tables
    .flatMap((table) => Object.entries(table.default(data)))
    .map(([name, handle]) => ({ ...parseRoute(name), handle }));
}

async function answer(routes, data, request, url, response, report) {
  const chunks = [];
  for await (const chunk of request) {
    chunks.push(chunk);
  }
  const bytes = Buffer.concat(chunks);
  const text = bytes.toString();
  const route = findRoute(routes, request.method, url.pathname);
  const params = route?.pattern.exec(url.pathname)?.groups ?? {};
  const token = request.headers.authorization?.replace("Bearer ", "");
  const me = data.people.find((person) => person.id === token) ?? null;
  try {
    if (route === undefined) {
      report(`${request.method} ${url.pathname} 404: the mock does not have this route`);
      throw new ApiError(404, "not-found");
    }
    const isJson = request.headers["content-type"]?.includes("json");
    const body = isJson ? JSON.parse(text) : text;
    const asked = { params, query: url.searchParams, body, bytes, me, request, response };
    asked.get = (address) => answerOf(routes, asked, address, report);
    const result = await route.handle(asked);
    if (result instanceof Download) {
      if (request.headers.accept?.includes("json")) {
        throw new ApiError(406, "not-acceptable");
      }
      response.setHeader("Content-Disposition", `attachment; filename="${result.name}"`);
      response.setHeader("Content-Type", DOWNLOAD_TYPES[extname(result.name)]);
      response.end(result.content);
    } else if (result instanceof Picture) {
      const { contentType, bytes: content } = result.file;
      const kind = contentType.startsWith("image/") ? {} : { "Content-Disposition": "attachment" };
      response.setHeaders(new Headers(UPLOAD_HEADERS));
      response.writeHead(200, { "Content-Type": contentType, "Cache-Control": "public, max-age=31536000", ...kind });
      response.end(content);
    } else if (result instanceof Reply) {
      send(response, result.status, result.body);
    } else {
      send(response, result === undefined ? 204 : 200, result);
    }
  } catch (error) {
    if (!(error instanceof ApiError)) {
      throw error;
    }
    send(response, error.answer.status, error.answer, "application/problem+json");
  }
}

/** What another route answers to the same person. It is checked like an answer of its own. */
async function answerOf(routes, asked, address, report) {
  const { pathname: path, searchParams: query } = new URL(address, "http://localhost");
  const route = findRoute(routes, "GET", path);
  const params = route.pattern.exec(path).groups ?? {};
  const result = await route.handle({
    ...asked,
    params,
    query,
    request: { headers: {} },
    response: { setHeader() {} },
  });
  const body = JSON.stringify(result);
  violationsOf({ method: "GET", path, status: 200, contentType: "application/json", body }).forEach(report);
  return JSON.parse(body);
}

function send(response, status, body, type = "application/json") {
  response.setHeader("Cache-Control", "no-cache");
  response.writeHead(status, body === undefined ? {} : { "Content-Type": type });
  response.end(body === undefined ? undefined : JSON.stringify(body));
}

async function serve(site, path, request, response, beforePage) {
  const isPage = extname(path) === "";
  if (isPage && !request.headers.accept?.includes("text/html")) {
    send(response, 200, { note: "The gateway has another page for programs." });
    return;
  }
  if (isPage) {
    await beforePage();
  }
  const file = isPage ? "index.html" : normalize(path).replace(/^(\.\.[/\\])+/, "");
  const content = await readFile(join(site, file)).catch(() => null);
  if (content === null) {
    send(response, 404, { code: "not-found", status: 404, detail: "No such file" }, "application/problem+json");
    return;
  }
  const isFinal = path.startsWith("/assets/");
  response.writeHead(200, {
    "Content-Type": `${TYPES[extname(file)] ?? "application/octet-stream"}; charset=utf-8`,
    "Cache-Control": isFinal ? "public, max-age=31536000, immutable" : "no-cache",
    ...headersOfFile(extname(file)),
  });
  response.end(content);
}

/** One page of a list, with a cursor to the next. */
export function pageOf(items, query) {
  const from = Number(query.get("cursor") ?? 0);
  const to = from + Number(query.get("limit") ?? 20);
  return { items: items.slice(from, to), nextCursor: to < items.length ? String(to) : null };
}

/** The person who asks; refuses guests. */
export function signedIn({ me }) {
  if (me === null) {
    throw new ApiError(401, "unauthenticated");
  }
  return me;
}
