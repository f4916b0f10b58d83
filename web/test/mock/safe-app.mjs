// What `SafeApp` and `FramedCookies` of the gateway change in an answer, once a test sets `data.safeOrigin`.

export function allowSafe(origin, request, response) {
  const setHeader = response.setHeader.bind(response);
  const end = response.end.bind(response);
  const isPage = request.headers.accept?.includes("text/html");
  const isFramed = request.headers.cookie?.includes("__Host-dao_framed=");
  response.setHeader = (name, value) => {
    if (isPage && name === "Content-Security-Policy") {
      return setHeader(name, value.replace("frame-ancestors 'none'", `frame-ancestors ${origin}`));
    }
    return setHeader(
      name,
      isFramed && name === "Set-Cookie"
        ? value.replace("SameSite=Strict", "Secure; SameSite=None; Partitioned")
        : value,
    );
  };
  if (isPage) {
    response.end = (page) => end(`${page}`.replace("</head>", `<meta id="safe-origin" content="${origin}"></head>`));
  }
}
