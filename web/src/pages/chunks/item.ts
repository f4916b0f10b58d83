// Bundles the modules for an agenda item's values into one chunk: see "The build" in web/README.md.
import "./draft";
import "./register";
import "../meeting/agenda/find-members";
import "../meeting/agenda/item-fields";
import "../meeting/agenda/item-kinds";
import "../meeting/agenda/item-marks";
import "../meeting/agenda/item-values";
import "../meeting/agenda/keep-stored";
import "../meeting/agenda/older-drafts";
