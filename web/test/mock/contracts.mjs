// Compares answers with contracts/openapi: route, status, content type and body.
import Ajv from "ajv/dist/2020.js";
import addFormats from "ajv-formats";
import { CONTRACT_NAMES, readContract } from "../../tools/sources.mjs";

// Not strict: OpenAPI has keywords that JSON Schema does not have.
const ajv = addFormats(new Ajv({ allErrors: true, strict: false, verbose: true, inlineRefs: false }));

/** The contract says this only in words: "After a first part, the answer has no body". */
const BODY_IS_OPTIONAL = ["POST /api/v1/uploads 201"];

/** Makes a schema refuse unknown fields. The contracts allow them, so that the API can grow; a mock must not add any. */
function close(schema) {
  if (schema.properties) {
    schema.additionalProperties ??= false;
  }
  const { properties = {}, items, additionalProperties, anyOf = [], oneOf = [] } = schema;
  for (const inner of [...Object.values(properties), items, additionalProperties, ...anyOf, ...oneOf]) {
    if (typeof inner === "object") {
      close(inner);
    }
  }
}

/** Reads `GET /spaces/{id}`. `places` counts the parameters: of two routes that match, the one with fewer wins. */
export function parseRoute(name) {
  const [method, path] = name.split(" ");
  const pattern = new RegExp(`^${path.replaceAll(".", "\\.").replace(/\{(\w+)\}/g, "(?<$1>[^/]+)")}$`);
  return { name, method, pattern, places: path.split("{").length - 1 };
}

export function findRoute(routes, method, path) {
  return routes
    .filter((route) => route.method === method && route.pattern.test(path))
    .sort((a, b) => a.places - b.places)[0];
}

/** Every operation that a browser can call. */
export const OPERATIONS = CONTRACT_NAMES.flatMap((contract) => {
  const { paths, components } = readContract(contract);
  Object.values(components.schemas).forEach(close);
  ajv.addSchema({ components, paths }, contract);
  return Object.entries(paths)
    .filter(([path]) => !path.startsWith("/internal/"))
    .flatMap(([path, methods]) =>
      Object.entries(methods).map(([method, { responses }]) => ({
        ...parseRoute(`${method.toUpperCase()} ${path}`),
        contract,
        responses,
        pointer: ["paths", path, method, "responses"],
      })),
    );
});

/** Whether the contracts describe what is answered at a path. All other paths are files and pages of the app. */
export const isApi = (path) => /^\/(api|images|files)\//.test(path);

/**
 * What is wrong with an answer, as sentences that name route, status and field; empty if it keeps to its contract.
 * `body` is text; of a stream, it is one or more whole events.
 */
export function violationsOf({ method, path, status, contentType, body = "" }) {
  const operation = findRoute(OPERATIONS, method, path);
  if (operation === undefined) {
    return [`${method} ${path} ${status}: no contract has this route`];
  }
  const flaws = flawsOf(operation, status, contentType?.split(";")[0].trim(), body);
  return [...new Set(flaws)].map((flaw) => `${operation.name} ${status}: ${flaw}`);
}

/** Errors that the gateway or the framework can answer at every route. */
const isGeneral = (status) => status === 406 || status === 429 || status >= 500;

/** `default` stands only for general errors. A route that answers 404 or 409 must list it. */
function keyOf(responses, status) {
  return isGeneral(status) && !(status in responses) ? "default" : String(status);
}

function flawsOf(operation, status, type, body) {
  const { name, method, contract, responses } = operation;
  const response = responses[keyOf(responses, status)];
  if (response === undefined) {
    const listed = Object.keys(responses).filter((key) => key !== "default");
    return [`${contract}.yaml does not have this status, only ${listed.join(", ")}`];
  }
  const content = response.content ?? {};
  const types = Object.keys(content);
  const mayBeEmpty = types.length === 0 || method === "HEAD" || BODY_IS_OPTIONAL.includes(`${name} ${status}`);
  if (type === undefined && body === "" && mayBeEmpty) {
    return [];
  }
  if (!types.includes(type)) {
    return [`the content type is ${type ?? "missing"}; expected ${types.join(" or ") || "no body"}`];
  }
  const check = (text) => flawsOfJson(operation, status, type, text);
  if (type === "text/event-stream") {
    // The event `mine` has the answers of other routes.
    return [...body.matchAll(/(?<!^event: mine\n)^data: ?(.*)$/gm)].flatMap(([, data]) => check(data));
  }
  return type.endsWith("json") && method !== "HEAD" ? check(body) : [];
}

function flawsOfJson({ contract, responses, pointer }, status, type, text) {
  let value;
  try {
    value = JSON.parse(text);
  } catch {
    return ["the body is not JSON"];
  }
  const key = keyOf(responses, status);
  const steps = [...pointer, key, "content", type, "schema"];
  const validate = ajv.getSchema(
    `${contract}#/${steps.map((step) => encodeURIComponent(step.replaceAll("/", "~1"))).join("/")}`,
  );
  if (!validate(value)) {
    return validate.errors.filter(isCause).map(describe);
  }
  return type === "application/problem+json" ? flawsOfProblem(value, status, responses[key].content[type]) : [];
}

/** The schema of errors is the same for a whole service. The examples tell which codes a route has for a status. */
function flawsOfProblem(problem, status, { examples = {} }) {
  const codes = isGeneral(status) ? [] : Object.values(examples).map(({ value }) => value.code);
  return [
    ...(problem.status === status ? [] : [`status is ${problem.status} in the body`]),
    ...(codes.length === 0 || codes.includes(problem.code)
      ? []
      : [`code is ${problem.code}; expected ${codes.join(" or ")}`]),
  ];
}

/** Leaves out what only follows from another error: that a wrong value is not null either. */
function isCause({ keyword, params, schemaPath }) {
  return keyword !== "anyOf" && !(keyword === "type" && params.type === "null" && schemaPath.includes("/anyOf/"));
}

function describe({ instancePath, keyword, params, message, data }) {
  // Without indexes, a flaw that all items of a list have is reported once.
  const field = (...more) =>
    [...instancePath.split("/").slice(1), ...more].join(".").replace(/(^|\.)\d+(?=\.|$)/g, "[]") || "the body";
  switch (keyword) {
    case "required":
      return `${field(params.missingProperty)} is missing`;
    case "additionalProperties":
      return `${field(params.additionalProperty)} is not in the contract`;
    default:
      return `${field()} ${message}, but is ${JSON.stringify(data).slice(0, 60)}`;
  }
}

/** Checks all that is written to a response of Node's server, whichever handler writes it. */
export function checkResponse(method, path, response, report) {
  for (const name of ["write", "end"]) {
    const original = response[name].bind(response);
    response[name] = (chunk, ...rest) => {
      const contentType = response.getHeader("Content-Type");
      const body = chunk?.toString() ?? "";
      for (const violation of violationsOf({ method, path, status: response.statusCode, contentType, body })) {
        report(violation);
      }
      return original(chunk, ...rest);
    };
  }
}
