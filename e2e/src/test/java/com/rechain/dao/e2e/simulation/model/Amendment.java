package com.rechain.dao.e2e.simulation.model;

/** Another text for an item. */
public final class Amendment {
    public final String id;
    public final Item item;

    /** The item's text for which it was written. */
    public Text base;

    public Text text;
    public boolean waits = true;

    public Amendment(String id, Item item, Text text) {
        this.id = id;
        this.item = item;
        this.text = text;
        base = item.text;
    }
}
