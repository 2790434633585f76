// The page's server has uPlot under this name.
export { default } from "uplot";
