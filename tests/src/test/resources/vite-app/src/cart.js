export const cart = "first cart";
