"use strict";

window.addEventListener("load", () => {
  window.SwaggerUIBundle({
    url: "/openapi.json",
    dom_id: "#api",
    deepLinking: true,
    // Shows the values of open enums, which are under x-extensible-enum.
    showExtensions: true,
    // The page must not contact any other host.
    validatorUrl: null,
    supportedSubmitMethods: ["get", "put", "post", "delete", "patch", "head", "options"],
  });
});
