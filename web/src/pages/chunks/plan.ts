// Bundles the modules that load and save a meeting's plan into one chunk: see "The build" in web/README.md.
import "./item";
import "../meeting/plan/officer-fields";
import "../meeting/plan/form/plan-changes";
import "../meeting/plan/plan-errors";
import "../meeting/plan/plan-facts";
import "../meeting/plan/save-plan";
import "../meeting/plan/stored-plan";
