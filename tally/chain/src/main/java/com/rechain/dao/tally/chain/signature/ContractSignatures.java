package com.rechain.dao.tally.chain.signature;

import com.rechain.dao.tally.chain.Abi;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.node.Multicall;
import com.rechain.dao.tally.chain.node.Nodes;
import java.util.Arrays;
import java.util.List;

/**
 * Asks a contract wallet whether a signature is its own (ERC-1271), also before it is deployed
 * (ERC-6492).
 */
public final class ContractSignatures {

    private static final byte[] IS_VALID = Abi.selector("isValidSignature(bytes32,bytes)");

    /** The whole answer is compared, because the precompile at 0x04 echoes a call's first bytes. */
    private static final byte[] ACCEPTED = Arrays.copyOf(IS_VALID, Abi.WORD);

    private static final byte[] WRAPPER_SUFFIX = Hex.bytes("0x" + "6492".repeat(16));

    /** A fixed limit bounds the work of untrusted code, and makes all nodes agree. */
    private static final long GAS = 10_000_000;

    private ContractSignatures() {}

    /** Throws a {@code NodeException} if the nodes fail, so false always means invalid. */
    public static boolean isValid(
            Nodes nodes, Block block, Address wallet, byte[] hash, byte[] signature) {
        List<Multicall.Call> calls = calls(wallet, hash, signature);
        if (calls.isEmpty()) {
            return false;
        }
        List<Multicall.Answer> answers = Multicall.run(nodes, block, calls, GAS);
        return accepts(answers.getFirst()) || accepts(answers.getLast());
    }

    /**
     * Returns the calls that check a signature. An ERC-6492 signature is checked before and after
     * deploying the wallet. Empty if its wrapper is malformed.
     */
    private static List<Multicall.Call> calls(Address wallet, byte[] hash, byte[] signature) {
        int end = signature.length - Abi.WORD;
        if (end < 0
                || !Arrays.equals(signature, end, signature.length, WRAPPER_SUFFIX, 0, Abi.WORD)) {
            return List.of(check(wallet, hash, signature));
        }
        byte[] wrapper = Arrays.copyOf(signature, end);
        try {
            Multicall.Call deploy =
                    new Multicall.Call(Abi.address(wrapper, 0), Abi.bytes(wrapper, 0, 1));
            Multicall.Call check = check(wallet, hash, Abi.bytes(wrapper, 0, 2));
            return List.of(check, deploy, check);
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }

    private static Multicall.Call check(Address wallet, byte[] hash, byte[] signature) {
        return new Multicall.Call(wallet, Abi.call(IS_VALID, new Abi.Word(hash), signature));
    }

    private static boolean accepts(Multicall.Answer answer) {
        return answer.success() && Arrays.equals(answer.data(), ACCEPTED);
    }
}
