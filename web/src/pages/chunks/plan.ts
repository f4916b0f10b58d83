// Keeps the modules that read and save the plan of a meeting in one file: see "The build" in web/README.md.
import "./item";
import "../meeting/plan/officer-fields";
import "../meeting/plan/form/plan-changes";
import "../meeting/plan/plan-errors";
import "../meeting/plan/plan-facts";
import "../meeting/plan/save-plan";
import "../meeting/plan/stored-plan";
