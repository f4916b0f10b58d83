// Bundles the modules for an agenda item's values into one chunk: see "The build" in web/README.md.
import "./draft";
import "./register";
import "../meeting/agenda/find-members";
import "../meeting/agenda/item-fields";
import "../meeting/agenda/item-kinds";
import "../meeting/agenda/item-labels";
import "../meeting/agenda/item-values";
import "../meeting/agenda/edited-fields";
import "../meeting/agenda/older-drafts";
