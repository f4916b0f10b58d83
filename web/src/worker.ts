// The service worker: caches the app's files, and API responses and pictures for reading offline.

/** All files of this version; the build writes them here. */
declare const FILES: readonly string[];
declare const self: ServiceWorkerGlobalScope;

const SITE_CACHE_PREFIX = "site-";
const API_CACHE = "answers";
const MAX_API_RESPONSES = 200;
const PICTURE_CACHE = "pictures";
const MAX_PICTURES = 100;
/** Larger pictures would crowd out the others. */
const MAX_PICTURE_BYTES = 500_000;

/** Paths that the server renders. A test compares them with the routes of the gateway. */
const SERVER_PATHS =
  /^\/(api|\.well-known|log|links|invitation-links|sign-in|unsubscribe|docs|openapi\.\w+|health|images|files|downloads)(\/|$)/;

/** An uploaded picture. The same name always means the same picture, in one of several widths. */
const PICTURE = /^\/(?:images|files)\/([a-z2-7]{32})-/;

/** Without this `Accept` header, the gateway sends its response for API clients instead of the app. */
const page = new Request("/", { cache: "reload", headers: { Accept: "text/html" } });

const version = SITE_CACHE_PREFIX + hash(FILES.join());

/** Messages and texts in other languages are cached only once they are used. */
function isOtherLanguage(file: string): boolean {
  const language = /\.([a-z]{2})-\w+\.(?:js|md)$/.exec(file)?.[1];
  return language !== undefined && !navigator.languages.some((own) => own.startsWith(language));
}

self.addEventListener("install", (event) => {
  const load = async () => {
    const cache = await caches.open(version);
    const files = FILES.filter((file) => !isOtherLanguage(file) && !file.startsWith("/assets/safe-sdk-"));
    await cache.addAll(files.map((file) => (file === "/" ? page : file)));
    await self.skipWaiting();
  };
  event.waitUntil(load());
});

self.addEventListener("activate", (event) => {
  const clean = async () => {
    const old = (await caches.keys()).filter((name) => name.startsWith(SITE_CACHE_PREFIX) && name !== version);
    // The last version stays: pages that are open can still need its files.
    await Promise.all(old.slice(0, -1).map((name) => caches.delete(name)));
    await self.clients.claim();
  };
  event.waitUntil(clean());
});

self.addEventListener("fetch", (event) => {
  const { request } = event;
  const url = new URL(request.url);
  if (request.method !== "GET" || url.origin !== location.origin) {
    return;
  }
  if (url.pathname.startsWith("/api/")) {
    event.respondWith(networkFirst(request));
  } else if (request.destination === "image" && PICTURE.test(url.pathname)) {
    event.respondWith(pictureNetworkFirst(url.pathname, request));
  } else if (request.mode === "navigate" && !SERVER_PATHS.test(url.pathname)) {
    event.respondWith(cacheFirst("/", request));
  } else if (FILES.includes(url.pathname) || url.pathname.startsWith("/assets/")) {
    event.respondWith(cacheFirst(url.pathname, request));
  }
});

async function cacheFirst(path: string, request: Request): Promise<Response> {
  const cache = await caches.open(version);
  const cached = (await cache.match(path, { ignoreVary: true })) ?? (await caches.match(path, { ignoreVary: true }));
  if (cached !== undefined) {
    return cached;
  }
  const response = await fetch(request);
  if (response.ok && FILES.includes(path)) {
    void cache.put(path, response.clone());
  }
  return response;
}

/** Offline, falls back to the last response, which has its time in `Dao-Stored-At`. */
async function networkFirst(request: Request): Promise<Response> {
  // Drops a page's query from the cache key, because it only adds the unread notification count.
  const url = request.url.replace(/(\/api\/v1\/pages\/[^?]*).*/, "$1");
  try {
    const response = await fetch(request);
    const isCacheable = response.ok && !response.headers.get("Cache-Control")?.includes("no-store");
    if (isCacheable && response.headers.get("Content-Type")?.includes("json")) {
      const copy = response.clone();
      void cacheResponse(url, copy);
    }
    return response;
  } catch (cause) {
    const cached = await (await caches.open(API_CACHE)).match(url, { ignoreVary: true });
    if (cached === undefined) {
      throw cause;
    }
    return cached;
  }
}

async function cacheResponse(url: string, response: Response): Promise<void> {
  const headers = new Headers(response.headers);
  headers.set("Dao-Stored-At", new Date().toISOString());
  headers.delete("Vary");
  await putWithLimit(API_CACHE, MAX_API_RESPONSES, url, new Response(await response.blob(), { headers }));
}

async function putWithLimit(name: string, max: number, url: string, response: Response): Promise<void> {
  const cache = await caches.open(name);
  await cache.put(url, response);
  const all = await cache.keys();
  await Promise.all(all.slice(0, -max).map((old) => cache.delete(old)));
}

/** Offline, falls back to the last cached copy, in any width and with any signature. */
async function pictureNetworkFirst(path: string, request: Request): Promise<Response> {
  try {
    const response = await fetch(request);
    if (response.ok) {
      void cachePicture(path, response.clone());
    }
    return response;
  } catch (cause) {
    const cache = await caches.open(PICTURE_CACHE);
    const name = PICTURE.exec(path)?.[1];
    const same = (await cache.keys()).filter(({ url }) => PICTURE.exec(new URL(url).pathname)?.[1] === name).at(-1);
    const cached = same && (await cache.match(same));
    if (cached === undefined) {
      throw cause;
    }
    return cached;
  }
}

async function cachePicture(path: string, response: Response): Promise<void> {
  const content = await response.blob();
  if (content.size <= MAX_PICTURE_BYTES) {
    const headers = { "Content-Type": content.type };
    await putWithLimit(PICTURE_CACHE, MAX_PICTURES, path, new Response(content, { headers }));
  }
}

function hash(text: string): string {
  let sum = 0;
  for (let i = 0; i < text.length; i++) {
    sum = (Math.imul(sum, 31) + text.charCodeAt(i)) | 0;
  }
  return (sum >>> 0).toString(36);
}

export {};
