// esbuild.args puts this file in place of two large packages. Safe's SDK imports them for parts that the app never uses.

function unused(): never {
  throw new Error("This part of Safe's SDK is not bundled");
}

export {
  unused as encodeFunctionData,
  unused as hashMessage,
  unused as hashTypedData,
  unused as Operation,
  unused as TokenType,
  unused as TransactionStatus,
  unused as TransferDirection,
};
