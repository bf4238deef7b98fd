import type { Dashboard, FieldConfigSource, GraphFieldConfig, Panel, RowPanel } from "@grafana/schema";

/** JSON has the values of enums. */
type Json<T> = T extends string ? `${T}` : T extends object ? { [K in keyof T]: Json<T[K]> } : T;

type CheckedPanel = Omit<Panel, "fieldConfig"> & { fieldConfig?: FieldConfigSource<GraphFieldConfig> };

export type Checked = Json<Omit<Dashboard, "panels"> & { panels: (CheckedPanel | RowPanel)[] }>;
