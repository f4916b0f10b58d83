package com.rechain.dao.user.shared.web;

/** The accounts in the examples of the OpenAPI document. The examples can be sent as they are. */
public final class ExampleAccounts {
    /** An account of the demo data. */
    public static final String DEMO_EMAIL = "ada@example.org";

    public static final String DEMO_PASSWORD = "seven gulls on a quiet pier";

    /** The account that the example of registering creates. The demo data does not have it. */
    public static final String NEW_EMAIL = "charles@example.org";

    public static final String NEW_HANDLE = "charles";
    public static final String NEW_NAME = "Charles Babbage";
    public static final String NEW_PASSWORD = "tea with the difference engine";

    /** Signs in to the account of the demo data. */
    public static final String DEMO_SIGN_IN =
            "{\"email\":\"" + DEMO_EMAIL + "\",\"password\":\"" + DEMO_PASSWORD + "\"}";

    /** Signs in to the account that the example of registering has created. */
    public static final String NEW_SIGN_IN =
            "{\"email\":\"" + NEW_EMAIL + "\",\"password\":\"" + NEW_PASSWORD + "\"}";

    /** The first well-known account of anvil, the chain of {@code ./dao up --chain}. */
    public static final String WALLET = "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266";

    private ExampleAccounts() {}
}
