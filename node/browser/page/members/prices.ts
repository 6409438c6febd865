// Prices, which the node keeps in a currency's minor units. A currency is any text that an admin wrote.

/** The node's limit, in minor units. */
export const maxPrice = 1_000_000_000;

function formatOf(currency: string): Intl.NumberFormat | undefined {
  return /^[A-Za-z]{3}$/.test(currency) ? new Intl.NumberFormat(undefined, { style: "currency", currency }) : undefined;
}

/** Returns how many minor units a major one has. Something that is no currency code, such as "points", has one. */
export const unitsOf = (currency: string): number => 10 ** (formatOf(currency)?.resolvedOptions().maximumFractionDigits ?? 0);

export function formatPrice(price: number | bigint, currency: string): string {
  return formatOf(currency)?.format(Number(price) / unitsOf(currency)) ?? `${price.toLocaleString()} ${currency.slice(0, 10)}`;
}
