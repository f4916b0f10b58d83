import { api } from "../../api/client";
import { Problem } from "../../api/problem";
import type { Schemas } from "../../api/types";
import { useKey } from "../../api/use-key";
import type { Values } from "../../parts/form/form";
import { explain } from "../../words/problems";
import { words } from "../../words/words";
import { accessOf } from "../space/access-fields";
import { joinsWithoutWeight } from "./access";
import { tidy } from "./address";

const text = words<typeof import("../../words/new-space.en.json")>("new-space");

/** Sends what was filled in. Sending the same again, after a lost answer, founds no second space. */
export function useFound(): (values: Values) => Promise<Schemas["Space"]> {
  const keyOf = useKey();
  return async (values) => {
    const { name = "", slug = "", about = "", template, timeZone = "UTC" } = values;
    const body = {
      ...accessOf(values),
      joinWithoutWeight: joinsWithoutWeight(template),
      name,
      slug: tidy(slug),
      about,
      template: template as Schemas["SpaceTemplate"],
      timeZone,
      countRepresented: true,
    };
    if (body.slug.length < 3) {
      throw refused(text("address.short"));
    }
    try {
      return (await api.post("/api/v1/spaces", { body, key: keyOf(body) })).data;
    } catch (problem) {
      throw problem instanceof Problem && problem.code === "slug-taken" ? refused(explain(problem)) : problem;
    }
  };
}

function refused(message: string): Problem {
  return new Problem("malformed-request", 400, message, [{ field: "slug", rule: "", message }]);
}
